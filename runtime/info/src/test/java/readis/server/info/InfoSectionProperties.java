package readis.server.info;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.InfoPage;
import readis.protocol.command.Session;
import readis.server.process.ServerMode;

/// Which sections INFO shows, for every combination of the words that select them.
class InfoSectionProperties {

    private static final List<String> DEFAULT = List.of("Server", "Clients", "Memory", "Persistence", "Stats", "Replication",
            "CPU", "Modules", "Errorstats", "Cluster", "Keyspace");
    private static final List<String> LONG = List.of("Commandstats", "Latencystats");

    /// What each word selects. `tags_index` is a section of the module `tags`.
    private static final Map<String, List<String>> SELECTED = Map.of("DEFAULT", DEFAULT,
            "all", Stream.of(DEFAULT, LONG).flatMap(List::stream).toList(),
            "everything", Stream.of(DEFAULT, LONG, List.of("tags_index")).flatMap(List::stream).toList(),
            "modules", List.of("Modules", "tags_index"), "tags", List.of("tags_index"), "tag", List.of(),
            "cpu", List.of("CPU"), "latencystats", List.of("Latencystats"), "debug", List.of("Debug"));

    @Property(generation = GenerationMode.EXHAUSTIVE)
    void infoShowsTheUnionOfWhatItsWordsSelect(@ForAll("words") Set<String> words) {
        Reply reply = info(words, page -> page.add("tags_index", "size", 1));

        assertThat(ReplyText.of(reply).lines().filter(line -> line.startsWith("# ")).map(line -> line.substring(2)))
                .containsExactlyInAnyOrderElementsOf(words.isEmpty() ? DEFAULT
                        : words.stream().map(SELECTED::get).flatMap(List::stream).distinct().toList());
    }

    /// Only the modules know the names of their sections, so an unknown word such as `tag` asks them too.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    void modulesAreAskedOnlyForAWordThatMaySelectOne(@ForAll("words") Set<String> words) {
        List<InfoPage> reports = new ArrayList<>();

        info(words, reports::add);

        assertThat(reports).hasSize(Collections.disjoint(words, Set.of("everything", "modules", "tags", "tag")) ? 0 : 1);
    }

    private static Reply info(Set<String> words, Consumer<InfoPage> modules) {
        Command info = new InfoCommand(List::of, modules, () -> ServerMode.STANDALONE).row();
        return info.handler().orElseThrow().handle(new Session(1, true),
                Request.of(Stream.concat(Stream.of("INFO"), words.stream()).toArray(String[]::new)));
    }

    @Provide
    Arbitrary<Set<String>> words() {
        return Arbitraries.of(new TreeSet<>(SELECTED.keySet())).set().ofMaxSize(3);
    }
}
