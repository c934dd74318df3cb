package readis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.cluster.ClusterMessage.Claim;
import readis.cluster.ClusterMessage.Extensions;
import readis.cluster.ClusterMessage.Failure;
import readis.cluster.ClusterMessage.ForgottenNode;
import readis.cluster.ClusterMessage.GossipEntry;
import readis.cluster.ClusterMessage.ModuleMessage;
import readis.cluster.ClusterMessage.Publication;
import readis.laws.Law;
import readis.protocol.Bytes;

/// One node under random messages, corrupted frames, operator commands and ticks. The messages draw their IDs, epochs and
/// slots from small sets, so they get past the decoder and contradict each other.
@StatisticsReport(onFailureOnly = true)
class BusFuzzProperties {

    private static final List<String> NAMES = List.of("a", "b", "c", "d", "e", "z");
    private static final List<Long> NUMBERS = List.of(0L, 1L, 2L, 3L, 4L, 5L, 6L, 7L, -1L, Long.MAX_VALUE);
    private static final List<String> TEXTS = List.of("", "", "", "", "b", "::1", "x@y:", "\u00e9\"", "[1->-");
    private static final List<String> COMMANDS = List.of("ADDSLOTS 6", "DELSLOTS 1", "SETSLOT 0 MIGRATING @?",
            "SETSLOT 2 IMPORTING @?", "SETSLOT 2 NODE @?", "SETSLOT 0 NODE @?", "SETSLOT 0 STABLE", "BUMPEPOCH", "FORGET @?",
            "MEET ? 6379", "REPLICATE @?", "FAILOVER", "FAILOVER FORCE", "FAILOVER TAKEOVER", "RESET", "RESET HARD");

    @Property(tries = 150)
    @Law("CLU-11")
    void nothingIsSentBeforeTheStateIsSaved(@ForAll boolean isMaster, @ForAll long seed) {
        ScriptedNode node = new ScriptedNode(isMaster ? "a" : "d", Topology.SMALL);
        node.onFlush = () -> assertThat(Topology.durable(node.file)).isEqualTo(Topology.durable(node.map));
        new Fuzzer(node, new SplittableRandom(seed)).run(true, () -> { });
        coverRoleChanges(node, isMaster);
    }

    @Property(tries = 150)
    @Law("CLU-18")
    void noInputCorruptsTheNode(@ForAll boolean isMaster, @ForAll long seed) {
        ScriptedNode node = new ScriptedNode(isMaster ? "a" : "d", Topology.SMALL);
        List<Long> epochs = new ArrayList<>();
        node.calls.add(isMaster ? "promote" : "follow a");
        new Fuzzer(node, new SplittableRandom(seed)).run(false, () -> {
            epochs.add(node.map.epochs().current());
            assertThat(node.map.myself().isReachable()).isTrue();
            assertThat(node.map.nodes()).noneMatch(one -> one.isReplicaOf(one) || one.isReplica() && one.slotCount() > 0);
            String role = node.calls.stream().filter(call -> call.matches("(?s)promote|follow.*")).toList().getLast();
            if (!node.map.myself().masterOrSelf().ip().isEmpty() && role.equals("promote") == node.cluster.isReplica()) {
                node.tick(0);
                assertThat(node.calls).as("the server's role follows the map").last().asString().startsWith("follow");
            }
        });
        assertThat(epochs).isSorted();
        Stream.of("NODES", "SLOTS", "SHARDS", "LINKS", "INFO")
                .forEach(report -> assertThat(node.call("CLUSTER " + report)).doesNotStartWith("ERR"));
        assertThat(new ScriptedNode(node.file).map.myself().slots()).isEqualTo(node.map.myself().slots());
        coverRoleChanges(node, isMaster);
    }

    private static void coverRoleChanges(ScriptedNode node, boolean wasMaster) {
        Statistics.label("role changed").collect(node.cluster.isReplica() == wasMaster)
                .coverage(coverage -> coverage.check(true).percentage(share -> share > 10));
    }

    private record Fuzzer(ScriptedNode node, RandomGenerator random) {

        void run(boolean withCommands, Runnable afterEach) {
            for (int step = 0; step < 60; step++) {
                int kind = random.nextInt(8);
                if (kind == 0) {
                    node.tick(random.nextInt(1500));
                } else if (kind <= 2 && withCommands) {
                    node.call("CLUSTER " + any(COMMANDS).replace("?", any(NAMES)));
                } else {
                    deliver(any(NAMES), any(List.of(any(List.of(MessageType.values())), MessageType.PONG)));
                }
                afterEach.run();
            }
        }

        private <T> T any(List<T> values) {
            return values.get(random.nextInt(values.size()));
        }

        private String anyId() {
            return random.nextBoolean() ? Topology.id(any(NAMES)) : any(node.map.nodes()).id();
        }

        private int[] anySlots() {
            return random.ints(random.nextInt(6), 0, 7).toArray();
        }

        private void deliver(String name, MessageType type) {
            PeerMessage message = message(name);
            byte[] bytes = message.encode(type, switch (type) {
                case FAIL -> new Failure(anyId());
                case UPDATE -> new Claim(anyId(), any(NUMBERS), PeerMessage.slots(anySlots()));
                case PUBLISH, PUBLISH_SHARD -> new Publication(Bytes.of("news"), Bytes.of(any(TEXTS)));
                case MODULE -> new ModuleMessage(any(NUMBERS), 0, Bytes.of(any(TEXTS)));
                default -> message.body(type);
            });
            while (random.nextInt(4) == 0) {
                // Skips the slot bitmap, where every byte is valid.
                bytes[random.nextBoolean() ? random.nextInt(80) : random.nextInt(2128, bytes.length)] =
                        (byte) (int) any(List.of(0, -1, 1, (int) ' ', (int) '\n', (int) ',', random.nextInt()));
            }
            long link = node.link(random.nextInt(20) == 0 ? any(NAMES) : name, random.nextBoolean());
            int split = random.nextInt(bytes.length);
            node.cluster.bus().received(link, ByteBuffer.wrap(bytes, 0, split));
            node.receive(link, Arrays.copyOfRange(bytes, split, bytes.length));
        }

        private PeerMessage message(String name) {
            PeerMessage message = node.from(name).paused(random.nextBoolean()).forced(random.nextBoolean());
            do {
                switch (random.nextInt(8)) {
                    case 0 -> message.epoch(any(NUMBERS)).offset(any(NUMBERS));
                    case 1, 2 -> message.asMaster().claiming(any(NUMBERS), anySlots());
                    case 3 -> message.asReplicaOf(any(NAMES));
                    case 4 -> message.announcing(any(TEXTS)).flags(NodeFlag.fromBits(random.nextInt()));
                    case 5 -> message.extensions(new Extensions(any(TEXTS), any(TEXTS),
                            any(List.of(List.of(), List.of(new ForgottenNode(anyId(), any(NUMBERS))))), anyId()));
                    default -> message.gossip(new GossipEntry(anyId(), 0, any(NUMBERS), any(TEXTS),
                            any(List.of(Ports.NONE, Topology.PORTS)), NodeFlag.fromBits(random.nextInt())));
                }
            } while (random.nextBoolean());
            return message;
        }
    }
}
