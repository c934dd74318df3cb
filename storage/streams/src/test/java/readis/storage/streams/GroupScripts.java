package readis.storage.streams;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.Tuple;
import readis.storage.Step;
import readis.storage.TestDatabase;

/// Random scripts for the streams `a` and `b`, the groups `g` and `h`, and the consumers `p` and `q`. The group `g` of `a`
/// always exists. The others, and the stream `b`, come and go.
final class GroupScripts {

    /// Each fails with ERR, most of them after a valid part that must have no effect.
    static final List<String> MISTAKES = List.of("XACK a g 0-1 0-2 x", "XDELEX a DELREF IDS 2 0-2 x",
            "XDELEX a IDS 2 0-1", "XDELEX a ACKED DELREF IDS 1 0-1", "XACKDEL a g IDS 2 0-2 x", "XACKDEL a g IDS 0 0-1",
            "XCLAIM a g r 0 0-1 LASTID 0-99 x", "XAUTOCLAIM a g r 0 0-0 COUNT 0", "XREADGROUP GROUP g r STREAMS a a > x",
            "XREADGROUP GROUP g r STREAMS a $", "XGROUP CREATE b h x MKSTREAM", "XGROUP SETID a g 0-0 ENTRIESREAD -2",
            "XGROUP SETID a g 0-0 MKSTREAM", "XADD a DELREF MAXLEN 0 0-0 f v", "XTRIM a MAXLEN 0 LIMIT 1",
            "XREADGROUP GROUP g r STREAMS a +");

    private static final String KEY = "a|a|a|a|b";
    private static final String KEY_AND_GROUP = "a g|a g|a g|a h|a h|b g";
    private static final String CONSUMER = "p|q";
    private static final String ID = "0-1|0-2|0-3|0-4|0-5|0-6";
    private static final String MIN_IDLE = "0|0|10|11|1000";
    private static final String POLICY = "|KEEPREF|DELREF|ACKED|ACKED";

    private GroupScripts() {
    }

    /// Most scripts begin with 4 entries. Some have more than the 10 that XINFO shows, or XAUTOCLAIM COUNT 1 examines.
    static Arbitrary<List<Step>> scripts() {
        Arbitrary<Integer> lengths = Arbitraries.frequency(Tuple.of(3, 4), Tuple.of(1, 14));
        Arbitrary<String> lines = Arbitraries.frequencyOf(Tuple.of(3, additions()), Tuple.of(5, removals()),
                Tuple.of(5, reads()), Tuple.of(2, line("XACK", KEY_AND_GROUP, ID, ID)), Tuple.of(5, claims()),
                Tuple.of(3, management()), Tuple.of(5, inspections()), Tuple.of(1, Arbitraries.of(MISTAKES)),
                Tuple.of(2, Arbitraries.just("-- 10 ms pass --")));
        return Combinators.combine(lengths, lines.list().ofMaxSize(60).withSizeDistribution(RandomDistribution.uniform()))
                .as(GroupScripts::script).withoutEdgeCases();
    }

    /// The lines, after a setup that leaves all but two of `length` entries pending in the group `g` of `a`.
    static List<Step> script(int length, List<String> lines) {
        List<String> script = new ArrayList<>(Collections.nCopies(length, "XADD a 0-* f v"));
        script.addAll(List.of("XGROUP CREATE a g 0-0", "XGROUP CREATE a h 0-2", "XGROUP CREATE b g $ MKSTREAM",
                "XREADGROUP GROUP g p COUNT " + (length - 2) + " STREAMS a >"));
        script.addAll(lines);
        return script.stream().map(Step::of).toList();
    }

    private static Arbitrary<String> additions() {
        return line("XADD", "a|b", "|NOMKSTREAM", "0-* f v");
    }

    /// With DELREF and ACKED, `~` does not depend on the nodes. [TrimmingProperties] has the other cases of `~`.
    private static Arbitrary<String> removals() {
        Arbitrary<String> trimmings = Arbitraries.oneOf(
                line(POLICY, "MAXLEN = 0|MAXLEN = 3|MINID = 0-2|MINID = 0-4"),
                line("DELREF|ACKED", "MAXLEN ~ 1|MINID ~ 0-4", "|LIMIT 1|LIMIT 2"));
        return Arbitraries.oneOf(
                trimmings.flatMap(trimming -> Arbitraries.of("XTRIM a " + trimming, "XADD a " + trimming + " 0-* f v")),
                line("XDEL", KEY, ID),
                line("XDELEX", KEY, POLICY, "IDS 2", ID, ID),
                line("XACKDEL", KEY_AND_GROUP, "IDS 2", ID, ID, POLICY));
    }

    private static Arbitrary<String> reads() {
        return line("XREADGROUP GROUP", "g|g|h", CONSUMER, "|COUNT 0|COUNT 1|COUNT 2|COUNT -1", "||NOACK", "STREAMS",
                "a >|a >|a >|a 0-0|a 0-1|a b > >|b a > 0-0|a b 0-2 0-0");
    }

    private static Arbitrary<String> claims() {
        String times = "|||IDLE 10|IDLE -1|IDLE 9999999999999|TIME 0|TIME -1|TIME " + (TestDatabase.START + 10);
        return Arbitraries.oneOf(
                line("XCLAIM", KEY_AND_GROUP, CONSUMER, MIN_IDLE, ID, ID, times, "||RETRYCOUNT 0|RETRYCOUNT 5", "|FORCE",
                        "|JUSTID", "|||LASTID 0-1|LASTID 0-4"),
                line("XAUTOCLAIM", KEY_AND_GROUP, CONSUMER, MIN_IDLE, "-|0-0|0-2|(0-1", "|COUNT 1|COUNT 2", "|JUSTID"));
    }

    private static Arbitrary<String> management() {
        String position = "0-0|0-2|0-5|$";
        String entriesRead = "||ENTRIESREAD 0|ENTRIESREAD 2|ENTRIESREAD -1";
        return Arbitraries.oneOf(
                line("XGROUP CREATE", "a h|b g|b h", position, "|MKSTREAM", entriesRead),
                line("XGROUP SETID", KEY_AND_GROUP, position, entriesRead),
                line("XGROUP", "CREATECONSUMER|DELCONSUMER", KEY_AND_GROUP, CONSUMER),
                line("XGROUP DESTROY a h|XGROUP DESTROY b g|DEL b"));
    }

    private static Arbitrary<String> inspections() {
        return Arbitraries.oneOf(
                line("XPENDING|XINFO CONSUMERS", KEY_AND_GROUP),
                line("XPENDING", KEY_AND_GROUP, "||IDLE 10|IDLE 11", "-|-|0-2|(0-1", "+|+|0-2|(0-3", "0|1|9|9|-1", "||p|q"),
                line("XINFO GROUPS|XINFO STREAM", KEY),
                line("XINFO STREAM", KEY, "FULL", "|COUNT 1|COUNT 2|COUNT -1"));
    }

    /// A command line with one alternative of each part. `|` separates the alternatives, and an empty one omits the part.
    private static Arbitrary<String> line(String... parts) {
        List<Arbitrary<String>> choices = Stream.of(parts).map(part -> Arbitraries.of(part.split("\\|", -1))).toList();
        return Combinators.combine(choices)
                .as(chosen -> String.join(" ", chosen.stream().filter(part -> !part.isEmpty()).toList()));
    }
}
