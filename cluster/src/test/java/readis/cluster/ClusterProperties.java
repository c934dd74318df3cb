package readis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Session;
import readis.protocol.command.Spelling;

/// Hashing, the slot index and slot migration, on three nodes with real keyspaces.
class ClusterProperties {

    private static final List<String> KEYS = List.of("ann", "bob", "{ann}:cart", "{ann}:name", "{}x", "cid", "dan", "eve");

    // CLU-1

    /// The model: CRC16 by bitwise long division, without a table.
    static int bitwiseSlot(Bytes key) {
        int remainder = 0;
        for (byte next : key.toArray()) {
            for (int bit = Byte.SIZE - 1; bit >= 0; bit--) {
                boolean isDivisible = (remainder >> 15 & 1) != (next >> bit & 1);
                remainder = (remainder << 1 ^ (isDivisible ? 0x1021 : 0)) & 0xFFFF;
            }
        }
        return remainder % HashSlot.COUNT;
    }

    @Property
    @Law("CLU-1")
    void aKeyHasTheSlotOfItsTag(@ForAll byte[] tag, @ForAll byte[] rest) {
        String inside = Bytes.owning(tag).toLatin1().replaceAll("[{}]", "");
        String outside = Bytes.owning(rest).toLatin1().replaceAll("[{}]", "");
        int expected = bitwiseSlot(Bytes.ofLatin1(inside.isEmpty() ? outside + "{}" : inside));
        Bytes key = Bytes.ofLatin1(outside + "{" + inside + "}");
        assertThat(HashSlot.of(key)).as("the slot of %s", Spelling.escaped(key)).isEqualTo(expected);
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("CLU-1")
    void theTagLiesBetweenTheFirstBraces(@ForAll("braces") String key) {
        String hashed = key.replaceFirst("^[^{]*\\{([^}]+)}.*", "$1");
        assertThat(HashSlot.of(Bytes.of(key))).as("the slot of %s", key).isEqualTo(bitwiseSlot(Bytes.of(hashed)));
    }

    @Provide
    Arbitrary<String> braces() {
        return Arbitraries.of("a", "{", "}").list().ofMaxSize(5).map(parts -> String.join("", parts));
    }

    /// Examples from the cluster specification.
    @Example
    @Law("CLU-1")
    void slotsAreThoseOfRedis() {
        assertThat(List.of("123456789", "foo{}{bar}", "foo{{bar}}zap", "{user1000}.following").stream().map(Bytes::of)
                .map(HashSlot::of)).containsExactly(0x31C3, 8363, 4015, 3443);
    }

    // CLU-2

    @Property(tries = 200)
    @Law("CLU-2")
    void theIndexHasTheKeysOfTheKeyspace(@ForAll("transcripts") List<Request> transcript) {
        SimulatedNode node = new SimulatedCluster().node(0);
        SlotIndex index = node.cluster().context().index();
        Session session = Session.forReplay();
        for (Request request : transcript) {
            node.call(session, request);
            Map<Integer, Set<Bytes>> expected = new HashMap<>();
            node.keyspace().databases().getFirst().forEach(
                    (key, _) -> expected.computeIfAbsent(HashSlot.of(key), _ -> new LinkedHashSet<>()).add(key));
            KEYS.stream().map(Bytes::of).map(HashSlot::of).forEach(
                    slot -> assertThat(index.keys(slot)).hasSameElementsAs(expected.getOrDefault(slot, Set.of())));
        }
    }

    @Provide
    Arbitrary<List<Request>> transcripts() {
        Arbitrary<String> keys = Arbitraries.of(KEYS);
        return Arbitraries.oneOf(
                Combinators.combine(keys, keys).as((key, _) -> Request.of("SET", key, "1")),
                Combinators.combine(keys, keys).as((key, other) -> Request.of("RENAME", key, other)),
                Combinators.combine(keys, keys).as((key, other) -> Request.of("COPY", key, other)),
                Combinators.combine(keys, keys).as((key, _) -> Request.of("DEL", key)),
                Combinators.combine(keys, keys).as((key, _) -> Request.of("LPUSH", key, "1")),
                Combinators.combine(keys, keys).as((key, _) -> Request.of("RPOP", key)),
                Combinators.combine(keys, keys).as((key, other) -> Request.of("SUNIONSTORE", key, other)),
                Arbitraries.just(Request.of("FLUSHALL"))).list().ofMaxSize(30);
    }

    // CLU-3

    /// A write to `key` that starts at `node`, or the next step in migrating the key's slot to `node`.
    record Step(String key, int node, boolean isMove) {

        @Override
        public String toString() {
            return isMove ? "next step in migrating the slot of %s (to node %s, if it is not migrating)".formatted(key, node)
                    : "SET %s (starting at node %s)".formatted(key, node);
        }
    }

    @Provide
    Arbitrary<List<Step>> scenarios() {
        return Combinators.combine(Arbitraries.of(KEYS), Arbitraries.integers().between(0, SimulatedCluster.SIZE - 1),
                Arbitraries.of(true, false)).as(Step::new).list().ofMaxSize(40);
    }

    @Property(tries = 300)
    @Law("CLU-3")
    void aMovingSlotLosesNoKeyAndShowsNoneTwice(@ForAll("scenarios") List<Step> scenario) {
        SimulatedCluster cluster = new SimulatedCluster();
        Map<String, String> expected = new HashMap<>();
        for (Step step : scenario) {
            if (step.isMove()) {
                advanceMigration(cluster, step);
            } else {
                String value = String.valueOf(expected.size() + step.node());
                assertThat(cluster.follow(step.node(), "SET", step.key(), value)).isEqualTo(Reply.OK);
                expected.put(step.key(), value);
            }
            expected.forEach((key, value) -> {
                assertThat(cluster.follow(step.node(), "GET", key)).as("GET %s", key).isEqualTo(Reply.bulk(value));
                assertThat(cluster.nodes().stream().filter(node -> node.keyspace().databases().getFirst()
                        .contents().value(Bytes.of(key)).isPresent()).count()).as("nodes that hold %s", key).isOne();
            });
        }
    }

    /// Opens the slot, migrates one key, or closes the slot, whichever is next.
    private static void advanceMigration(SimulatedCluster cluster, Step step) {
        int slot = HashSlot.of(Bytes.of(step.key()));
        ClusterMap map = cluster.node(0).cluster().context().map();
        int source = map.owner(slot).orElseThrow().ports().port();
        ClusterMap ofSource = cluster.node(source).cluster().context().map();
        String number = String.valueOf(slot);
        if (ofSource.migratingTo(slot).isEmpty()) {
            int target = step.node();
            if (target != source) {
                cluster.ask(target, "CLUSTER", "SETSLOT", number, "IMPORTING", SimulatedCluster.id(source));
                cluster.ask(source, "CLUSTER", "SETSLOT", number, "MIGRATING", SimulatedCluster.id(target));
            }
            return;
        }
        int target = ofSource.migratingTo(slot).orElseThrow().ports().port();
        Reply.Array keys = (Reply.Array) cluster.ask(source, "CLUSTER", "GETKEYSINSLOT", number, "1");
        if (keys.items().isEmpty()) {
            for (int node : List.of(target, source, SimulatedCluster.SIZE - target - source)) {
                assertThat(cluster.ask(node, "CLUSTER", "SETSLOT", number, "NODE", SimulatedCluster.id(target)))
                        .isEqualTo(Reply.OK);
            }
            return;
        }
        String key = ((Reply.Bulk) keys.items().getFirst()).value().toString();
        assertThat(cluster.ask(source, "MIGRATE", "127.0.0.1", String.valueOf(target), key, "0", "1000"))
                .isEqualTo(Reply.OK);
    }

    // CLU-5

    /// The target restores a key and its reply is lost, as when either node crashes at that moment.
    @Property(tries = 50)
    @Law("CLU-5")
    void aLostAnswerDoublesAKeyAndLosesNone(@ForAll("keys") String key) {
        SimulatedCluster cluster = new SimulatedCluster();
        cluster.follow(0, "SET", key, "1");
        int source = cluster.node(0).cluster().context().map().owner(HashSlot.of(Bytes.of(key)))
                .orElseThrow().ports().port();
        int target = (source + 1) % SimulatedCluster.SIZE;
        advanceMigration(cluster, new Step(key, target, true));
        String[] order = {"MIGRATE", "127.0.0.1", String.valueOf(target), key, "0", "1000"};
        cluster.loseAnswers(true);
        assertThat(cluster.ask(source, order).toString()).contains("IOERR");
        cluster.loseAnswers(false);
        assertThat(cluster.ask(source, "GET", key)).isEqualTo(Reply.bulk("1"));
        assertThat(cluster.node(target).keyspace().databases().getFirst().contents().value(Bytes.of(key))).isPresent();
        assertThat(cluster.ask(source, order).toString()).contains("BUSYKEY");
        String[] again = Stream.concat(Stream.of(order), Stream.of("REPLACE")).toArray(String[]::new);
        assertThat(cluster.ask(source, again)).isEqualTo(Reply.OK);
        assertThat(cluster.follow(0, "GET", key)).isEqualTo(Reply.bulk("1"));
    }

    @Provide
    Arbitrary<String> keys() {
        return Arbitraries.of(KEYS);
    }

    // CLU-4

    @Property(tries = 100)
    @Law("CLU-4")
    void loadingInvertsSaving(@ForAll("scenarios") List<Step> scenario) {
        SimulatedCluster cluster = new SimulatedCluster();
        scenario.stream().filter(Step::isMove).forEach(step -> advanceMigration(cluster, step));
        for (SimulatedNode node : cluster.nodes()) {
            ClusterMap read = new ClusterMap();
            NodesReader.read(node.file(), read, 0, false);
            assertThat(Topology.durable(read)).isEqualTo(Topology.durable(node.cluster().context().map()));
            assertThat(read.openSlots()).isEqualTo(node.cluster().context().map().openSlots());
        }
    }
}
