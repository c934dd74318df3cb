package readis.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.protocol.Reply;
import readis.protocol.ReplyText;

/// Every combination of the options of CLIENT TRACKING. A refused command changes nothing.
class TrackingOptionsProperties {

    enum Mode { BCAST, OPTIN, OPTOUT }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    void modesExcludeEachOtherAndCannotBeSwitched(@ForAll Set<Mode> first, @ForAll Set<Mode> second) {
        Studio server = new Studio();
        boolean isOn = first.size() <= 1;
        boolean switches = first.contains(Mode.BCAST) != second.contains(Mode.BCAST)
                || Stream.concat(first.stream(), second.stream()).distinct().count() > 1;
        boolean accepted = second.size() <= 1 && !(isOn && switches);

        assertThat(accepts(server, "TRACKING ON" + words(first))).isEqualTo(isOn);
        String before = info(server);
        assertThat(accepts(server, "TRACKING ON" + words(second))).isEqualTo(accepted);

        assertThat(info(server)).contains(accepted ? "flags=[on" + words(second) + "]" : before);
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    void cachingNeedsTheMatchingMode(@ForAll Mode mode, @ForAll boolean yes) {
        Studio server = new Studio();
        String choice = yes ? "yes" : "no";
        boolean matches = mode == (yes ? Mode.OPTIN : Mode.OPTOUT);
        server.ask(1, "CLIENT TRACKING ON NOLOOP " + mode);

        assertThat(accepts(server, "CACHING maybe")).isFalse();
        assertThat(accepts(server, "CACHING " + choice)).isEqualTo(matches);
        assertThat(info(server)).contains("[on" + words(Set.of(mode)) + (matches ? " caching-" + choice : "") + " noloop]");
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    void prefixesOfOneClientMustNotOverlap(@ForAll("prefixes") String old, @ForAll("prefixes") String one,
            @ForAll("prefixes") String other) {
        Studio server = new Studio();
        boolean disjoint = !overlap(old, one) && !overlap(old, other) && !overlap(one, other);
        server.ask(1, "CLIENT TRACKING ON BCAST PREFIX " + old);

        assertThat(accepts(server, "TRACKING ON BCAST PREFIX " + one + " PREFIX " + other)).isEqualTo(disjoint);

        List<String> kept = disjoint ? Stream.of(old, one, other).sorted().toList() : List.of(old);
        assertThat(info(server)).contains("prefixes=[" + String.join(" ", kept) + "]");
    }

    @Provide
    Arbitrary<String> prefixes() {
        return Arbitraries.of("a", "aa", "ab", "b");
    }

    private static boolean overlap(String one, String other) {
        return one.startsWith(other) || other.startsWith(one);
    }

    private static String words(Set<Mode> modes) {
        return modes.stream().map(mode -> " " + mode.name().toLowerCase(Locale.ROOT)).collect(Collectors.joining());
    }

    private static boolean accepts(Studio server, String subcommand) {
        return server.ask(1, "CLIENT " + subcommand).equals(Reply.OK);
    }

    private static String info(Studio server) {
        return ReplyText.of(server.ask(1, "CLIENT TRACKINGINFO"));
    }
}
