package readis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.Tuple;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.cluster.ClusterMessage.Extensions;
import readis.cluster.NodeModel.Member;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.ReplyText;

/// An operator reconfigures one node, whose peers stay silent. After each command, refused or not, the node must describe
/// itself as [NodeModel] does.
@StatisticsReport(onFailureOnly = true)
class NodeMachineProperties {

    /// The test runs on `a` or `d`. They come after the replicas that they may join, because new replicas are listed last.
    private static final Topology START = Topology.of("b master - 3 2", "g slave b 0", "c master,fail? - 2 3",
            "f master,fail - 1 16383", "a master - 4 0-1", "e slave,fail a 0", "d slave a 0");
    private static final Pattern RANDOM_ID = Pattern.compile("[0-9a-f]{40}");

    /// A semicolon joins commands that have more effect together than alone.
    private static final List<String> FORMS = List.of("CLUSTER ADDSLOTS $slot", "CLUSTER ADDSLOTS 5 $slot",
            "CLUSTER SETSLOT $slot IMPORTING @b;CLUSTER ADDSLOTS $slot",
            "CLUSTER DELSLOTS $slot", "CLUSTER DELSLOTS 1 $slot", "CLUSTER ADDSLOTSRANGE $range",
            "CLUSTER ADDSLOTSRANGE 5 6 $range", "CLUSTER DELSLOTSRANGE $range", "CLUSTER DELSLOTSRANGE 0 1 $range",
            "CLUSTER FLUSHSLOTS", "CLUSTER SETSLOT $slot IMPORTING $id", "CLUSTER SETSLOT $slot NODE $id",
            "CLUSTER SETSLOT $slot MIGRATING $id", "CLUSTER SETSLOT $slot STABLE",
            "CLUSTER SETSLOT 0 MIGRATING @b;CLUSTER SETSLOT 4 IMPORTING @b", "CLUSTER SETSLOT 0 STABLE",
            "CLUSTER SETSLOT $slot IMPORTING @b;CLUSTER SETSLOT $slot NODE @a", "CLUSTER SETSLOT 0 NODE @a",
            "CLUSTER SETSLOT 0 NODE $id;CLUSTER SETSLOT 1 NODE $id", "CLUSTER REPLICATE $id",
            "CLUSTER FLUSHSLOTS;CLUSTER REPLICATE $id", "CLUSTER FORGET $id", "CLUSTER FORGET @b", "CLUSTER BUMPEPOCH",
            "CLUSTER SET-CONFIG-EPOCH $epoch", "SET #0x 1", "SET #0y 1", "SET #2x 1", "FLUSHALL", "CLUSTER SAVECONFIG",
            "CONFIG SET cluster-allow-replica-migration no;CLUSTER SETSLOT 0 NODE @b;CLUSTER SETSLOT 1 NODE @b",
            "CONFIG SET cluster-announce-hostname my.test", "CONFIG SET cluster-preferred-endpoint-type $endpoint");
    /// A reset leaves little to change, so it is rare.
    private static final List<String> RESETS = List.of("CLUSTER RESET", "CLUSTER RESET SOFT;CLUSTER SET-CONFIG-EPOCH $epoch",
            "CLUSTER RESET HARD;CLUSTER SET-CONFIG-EPOCH $epoch");

    /// Some commands, and the arguments of the queries that follow each.
    record Step(String commands, String id, int slot, int count) {
    }

    private ScriptedNode node;
    private NodeModel model;

    @Property(tries = 250)
    @Law("CLU-22")
    void aNodeBehavesAsItsModel(@ForAll("names") String name, @ForAll boolean hasLatestEpoch,
            @ForAll("steps") List<Step> steps) {
        start(name, hasLatestEpoch ? 4 : 9);
        NodeModelReports reports = new NodeModelReports(model, node.now);
        for (Step step : steps) {
            for (String command : step.commands().split(";", -1)) {
                node.calls.clear();
                String reply = model.run(command);
                assertThat(call(command)).as("the reply to %s", command).isEqualTo(reply);
                assertThat(Set.copyOf(node.calls)).as("what %s asks of the server", command).isEqualTo(model.calls);
                assertReplies(reports.all(), command);
                assertReplies(reports.about(step.id(), step.slot(), step.count()), command);
                assertThat(call("CLUSTER INFO").lines().limit(9).toList()).as("CLUSTER INFO after %s", command)
                        .isEqualTo(reports.info());
                assertThat(Topology.durable(node.file)).as("nodes.conf after %s", command)
                        .isEqualTo(Topology.durable(node.map));
                assertThat(node.file).contains("currentEpoch " + model.currentEpoch + " lastVoteEpoch " + model.lastVote);
                Statistics.collect(reply.startsWith("ERR") ? "refused" : "accepted");
                Statistics.collect(reports.info().getFirst());
                model.calls.forEach(call -> Statistics.collect(call.split(" ", 2)[0]));
            }
        }
        Statistics.coverage(coverage -> List.of("refused", "accepted", "follow", "promote", "end", "cluster_state:ok")
                .forEach(event -> coverage.check(event).count(count -> count > 2)));
    }

    private void assertReplies(Map<String, String> expected, String command) {
        expected.forEach((query, reply) -> assertThat(call(query)).as("%s after %s", query, command).isEqualTo(reply));
    }

    /// `b` has a host name, `b` and `c` report that `e` is down, and of the other replicas only `e` has data.
    private void start(String name, long currentEpoch) {
        node = new ScriptedNode(START.file(name) + "vars currentEpoch " + currentEpoch + " lastVoteEpoch 2");
        node.from("b").extensions(new Extensions("b.test", "", List.of(), "")).gossip("e", NodeFlag.FAIL)
                .send(MessageType.PING);
        node.from("c").gossip("e", NodeFlag.PFAIL).send(MessageType.PING);
        node.from("e").offset(7).send(MessageType.PING);

        model = new NodeModel(name, List.of(new Member("b", "-", 3, ""), new Member("g", "@b", 0, ""),
                new Member("c", "-", 2, "fail?"), new Member("f", "-", 1, "fail"), new Member("a", "-", 4, ""),
                new Member("e", "@a", 4, "fail"), new Member("d", "@a", 0, "")));
        model.owners.putAll(Map.of(0, "@a", 1, "@a", 2, "@b", 3, "@c", 16_383, "@f"));
        model.currentEpoch = currentEpoch;
        model.lastVote = 2;
        model.myself.offset = node.offset;
        model.members.get("@b").hostName = "b.test";
        model.members.get("@e").reporters.addAll(List.of("@b", "@c"));
        model.members.get("@e").offset = 7;
    }

    /// The reply, written as the model writes it.
    private String call(String line) {
        String[] words = line.split(" ", -1);
        if (words[0].equals("CONFIG")) {
            node.set(words[2].replace("cluster-", ""), words[3]).advance(0);
            return "OK";
        }
        Reply reply = node.reply(ScriptedNode.request(line));
        String text = ReplyText.of(reply).replace("0".repeat(39), "@").replace("{06S}", "#0").replace("{5L5}", "#2");
        return RANDOM_ID.matcher(text).replaceAll("@new");
    }

    @Provide
    Arbitrary<String> names() {
        return Arbitraries.of("a", "a", "d");
    }

    @Provide
    Arbitrary<List<Step>> steps() {
        Arbitrary<String> forms = Arbitraries.frequencyOf(Tuple.of(12, Arbitraries.of(FORMS)),
                Tuple.of(1, Arbitraries.of(RESETS)));
        Arbitrary<String> ids = Arbitraries.of("@a", "@b", "@c", "@d", "@e", "@z");
        Arbitrary<Integer> slots = Arbitraries.of(0, 1, 2, 3, 4, 5, 16_383, 16_384, -1);
        Arbitrary<Integer> counts = Arbitraries.of(0, 1, 2, -1);
        Arbitrary<String> endpoints = Arbitraries.of("ip", "hostname", "unknown-endpoint");
        Arbitrary<Long> epochs = Arbitraries.of(0L, 1L, 10L, 1L << 32, -1L);
        return Combinators.combine(forms, ids, slots, counts, endpoints, epochs)
                .as((form, id, slot, count, endpoint, epoch) -> new Step(form.replace("$id", id)
                        .replace("$slot", slot.toString()).replace("$range", slot + " " + (slot + count))
                        .replace("$endpoint", endpoint).replace("$epoch", epoch.toString()), id, slot, count))
                .list().ofMinSize(1).ofMaxSize(20).withSizeDistribution(RandomDistribution.uniform()).withoutEdgeCases();
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("CLU-4")
    void anEpochOfAnyLengthSurvivesARestart(@ForAll @IntRange(max = 18) int zeros) {
        String epoch = "9" + "0".repeat(zeros);
        node = new ScriptedNode("");
        node.call("CLUSTER SET-CONFIG-EPOCH " + epoch);
        assertThat(new ScriptedNode(node.file).call("CLUSTER INFO"))
                .contains("cluster_current_epoch:" + epoch + " cluster_my_epoch:" + epoch + " ");
    }
}
