package readis.scripting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;
import readis.laws.Law;
import readis.protocol.Reply;

/// Law SCR-8: libraries come and go whole, what is refused changes nothing, and no two functions have one name.
class LibrarySetProperties {

    @Property(tries = 300)
    @Law("SCR-8")
    void librariesComeAndGoWhole(@ForAll("steps") List<LibraryStep> steps) {
        boolean refused = comeAndGoWhole(steps);
        Statistics.label("refused beside others").collect(refused);
        Statistics.label("refused beside others").coverage(seen -> seen.check(true).percentage(share -> share > 10));
    }

    /// Whether one was refused while there were others.
    private static boolean comeAndGoWhole(List<LibraryStep> steps) {
        Workshop workshop = new Workshop();
        Map<String, Map<String, Integer>> libraries = new HashMap<>();
        boolean refused = false;
        for (LibraryStep step : steps) {
            boolean isRefused = step.isRefusedBy(workshop);
            assertThat(isRefused).as("%s is refused", step).isEqualTo(!step.change(libraries));
            Map<String, Integer> functions = new HashMap<>();
            libraries.values().forEach(library -> library.forEach(
                    (name, value) -> functions.put(name.toLowerCase(Locale.ROOT), value)));
            for (String name : List.of("f", "F", "g", "G")) {
                Reply expected = Optional.ofNullable(functions.get(name.toLowerCase(Locale.ROOT))).<Reply>map(Reply::integer)
                        .orElse(Reply.error("ERR Function not found"));
                assertThat(workshop.ask("FCALL", name, "0")).as("%s after %s", name, step).isEqualTo(expected);
            }
            assertThat(workshop.scripting().librarySources()).as("libraries after %s", step).hasSize(libraries.size());
            refused |= isRefused && !libraries.isEmpty();
        }
        return refused;
    }

    @Provide
    static Arbitrary<List<LibraryStep>> steps() {
        return LibraryStep.several();
    }
}
