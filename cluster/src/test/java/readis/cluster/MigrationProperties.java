package readis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.cluster.RoutingProperties.Place;
import readis.laws.Law;
import readis.protocol.Bytes;

/// A slot migrates between nodes that gossip. [ClusterProperties] has random steps of several migrations at once.
class MigrationProperties {

    private static final String GOSSIP = "wait 1300 ms";
    private static final List<String> MASTERS = List.of("a", "b", "c");
    /// The keys of slot 1: an expired one, a plain one, one with a TTL, and a list. The empty key stays in slot 0.
    private static final String KEYS = "{Qi}gone {Qi}text {Qi}ttl {Qi}list";

    /// After each line, a client starts at every master, and reads, changes, creates and deletes keys.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("CLU-3")
    void aClientFindsEveryKeyAfterEveryStep(@ForAll("migrations") List<String> lines) {
        ClusterScript script = new ClusterScript();
        script.play(lines.getFirst());
        Stream.of("SET \"\" 0", "SET {Qi}text 0", "SET {Qi}ttl 0 EX 60", "RPUSH {Qi}list x y", "SET {Qi}gone 0 PX 1")
                .forEach(write -> script.follow("a", write));
        script.play("wait 2 ms");
        int count = 0;
        for (int done = 1; done < lines.size(); done++) {
            script.play(lines.get(done));
            String moment = "after line %s (%s)".formatted(done + 1, lines.get(done));
            for (String host : MASTERS) {
                count++;
                for (String key : List.of("\"\"", "{Qi}text", "{Qi}ttl")) {
                    assertReply(script, moment, host, "INCR " + key, String.valueOf(count));
                }
                assertReply(script, moment, host, "LMOVE {Qi}list {Qi}list LEFT LEFT", "x");
                assertReply(script, moment, host, "EXISTS {Qi}new {Qi}new", "0");
                assertReply(script, moment, host, "SET {Qi}new 1", "OK");
                assertReply(script, moment, "a", "GETDEL {Qi}new", "1");
            }
            for (String key : List.of("{Qi}text", "{Qi}ttl", "{Qi}list")) {
                List<String> holders = holders(script.run(), key);
                assertThat(holders).as("the nodes that hold %s %s", key, moment).hasSize(1);
                assertThat(script.follow(holders.getFirst(), "CLUSTER GETKEYSINSLOT 1 9").getLast())
                        .as("the keys that %s lists for migration %s", holders.getFirst(), moment).contains(key);
            }
        }
        assertReply(script, "in the end", "a", "GET {Qi}gone", "(nil)");
    }

    private static void assertReply(ClusterScript script, String moment, String host, String request, String expected) {
        List<String> replies = script.follow(host, request);
        assertThat(replies.getLast()).as("%s, %s> %s gets %s", moment, host, request, replies).isEqualTo(expected);
    }

    private static List<String> holders(BusSimulation run, String key) {
        Bytes name = ScriptedNode.request(key).name();
        return MASTERS.stream().filter(host -> run.view(host).database().contents().value(name).isPresent()).toList();
    }

    /// The source has the lowest or the highest epoch. The target may have no slot yet, and the source no other.
    @Provide
    Arbitrary<List<String>> migrations() {
        Arbitrary<String> starts = Arbitraries.of("start a master - 1 0-1, b master - 3 2, c master - 2 3",
                "start a master - 3 0-1, b master - 0, c master - 2 3",
                "start a master - 2 1, b master - 1 0, c master - 3 3");
        String batch = "MIGRATE %s 6379 \"\" 0 1000 %sKEYS " + KEYS;
        String all = open("a", "b") + "; a> " + batch.formatted("b", "");
        Arbitrary<List<String>> plans = Arbitraries.of(List.of(
                List.of(open("a", "b"), GOSSIP, "a> MIGRATE b 6379 {Qi}ttl 0 0", GOSSIP,
                        "a> " + batch.formatted("b", "REPLACE "), assign("b", "b", "a"), GOSSIP),
                List.of(all, assign("b", "b"), GOSSIP, GOSSIP),
                List.of(all, assign("b", "b", "a", "c"), GOSSIP, open("b", "c"), "b> " + batch.formatted("c", ""),
                        assign("c", "c", "b"), GOSSIP),
                List.of(open("a", "c"), "a> CLUSTER SETSLOT 1 STABLE", "c> CLUSTER SETSLOT 1 STABLE", all, GOSSIP),
                List.of("a> CLUSTER ADDSLOTS 9", all, assign("b", "b", "a"), GOSSIP, open("b", "a"),
                        "b> " + batch.formatted("a", ""), assign("a", "a", "b"), GOSSIP),
                List.of(all, "a> CLUSTER BUMPEPOCH", "a> CLUSTER ADDSLOTS 9", GOSSIP, assign("b", "b", "a"), GOSSIP)));
        return Combinators.combine(starts, plans).as((start, plan) -> ClusterScript.lines(start, String.join("; ", plan)));
    }

    private static String open(String source, String target) {
        return "%2$s> CLUSTER SETSLOT 1 IMPORTING @%1$s; %1$s> CLUSTER SETSLOT 1 MIGRATING @%2$s".formatted(source, target);
    }

    private static String assign(String owner, String... hosts) {
        return Stream.of(hosts).map(host -> host + "> CLUSTER SETSLOT 1 NODE @" + owner).collect(Collectors.joining("; "));
    }

    /// The key stays where a client finds it if the source is told too early to give up the slot, or if the target refuses
    /// it. A key that has expired on the source can be created again.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("CLU-3")
    void aStepOutOfOrderLosesNoKey(@ForAll("earlySteps") String step, @ForAll boolean hadExpired) {
        ClusterScript script = new ClusterScript();
        ClusterScript.lines("start a master - 1 0-1, b master - 2 2, c master - 3 3",
                "a> SET {Qi} old PX " + (hadExpired ? 1 : 9000), "a> SET {Qi}other 1", "wait 2 ms", open("a", "b"))
                .forEach(script::play);
        script.follow("a", "SET {Qi} new");
        script.call("a", step);
        String moment = "while slot 1 migrates from a to b, after a> " + step;
        for (String host : MASTERS) {
            assertReply(script, moment, host, "GET {Qi}", "new");
            assertReply(script, moment, host, "GET {Qi}other", "1");
        }
    }

    @Provide
    Arbitrary<String> earlySteps() {
        return Arbitraries.of("CLUSTER SETSLOT 1 NODE @b", "CLUSTER SETSLOT 1 NODE @a", "MIGRATE c 6379 {Qi} 0 0",
                "MIGRATE b 6379 {Qi} 0 0 REPLACE", "MIGRATE b 6379 {Qi} 0 0 COPY");
    }

    /// A module's command is never redirected, so it is left out.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("CLU-3")
    void aMigratedKeyIsServedOnlyByTheTargetAfterAsking(@ForAll("origins") Origin origin) {
        ScriptedNode source = RoutingProperties.nodeAt(Place.SOURCE);
        ScriptedNode target = RoutingProperties.nodeAt(Place.TARGET);
        String pop = "BLPOP #0gone 0";
        assertThat(origin.verdict(source, pop)).as("%s on the source", pop)
                .contains(origin == Origin.SCRIPT ? "non local key" : "ASK 0 b:6379");
        target.call("ASKING");
        assertThat(origin.verdict(target, pop)).as("%s on the target, after ASKING", pop).isEqualTo("pass");
        assertThat(target.route(pop)).as("%s on the target, again without ASKING", pop).isEqualTo("MOVED 0 a:6379");

        source.call(pop);
        target.call(pop);
        source.call("DEL #0here #0too");
        source.call("CLUSTER SETSLOT 0 NODE @b");
        source.tick(0);
        target.tick(0);
        assertThat(source.calls).as("a client blocked on the source, once the slot has left")
                .contains("unblock MOVED 0 b:6379");
        assertThat(target.calls).as("what happens to a client blocked on the target").isEmpty();
    }

    @Provide
    Arbitrary<Origin> origins() {
        return Arbitraries.of(Origin.class).filter(origin -> origin != Origin.MODULE);
    }
}
