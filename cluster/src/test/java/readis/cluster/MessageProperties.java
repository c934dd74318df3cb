package readis.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.cluster.ClusterMessage.Claim;
import readis.cluster.ClusterMessage.Content;
import readis.cluster.ClusterMessage.Extensions;
import readis.cluster.ClusterMessage.Failure;
import readis.cluster.ClusterMessage.ForgottenNode;
import readis.cluster.ClusterMessage.Gossip;
import readis.cluster.ClusterMessage.GossipEntry;
import readis.cluster.ClusterMessage.Header;
import readis.cluster.ClusterMessage.ModuleMessage;
import readis.cluster.ClusterMessage.Nothing;
import readis.cluster.ClusterMessage.Publication;
import readis.laws.Law;
import readis.protocol.Bytes;

class MessageProperties {

    @Provide
    Arbitrary<ClusterMessage> messages() {
        return Arbitraries.of(MessageType.values())
                .flatMap(type -> Combinators.combine(headers(), contents(type))
                        .as((header, content) -> new ClusterMessage(type, header, content)));
    }

    private static Arbitrary<String> ids() {
        return Arbitraries.strings().withChars('0', '1', 'a', 'f').ofLength(40);
    }

    private static Arbitrary<String> names() {
        return Arbitraries.strings().alpha().ofMaxLength(45);
    }

    private static Arbitrary<BitSet> slots() {
        return Arbitraries.integers().between(0, HashSlot.COUNT - 1).set().ofMaxSize(20).map(chosen -> {
            BitSet slots = new BitSet();
            chosen.forEach(slots::set);
            return slots;
        });
    }

    private static Arbitrary<Ports> ports() {
        Arbitrary<Integer> port = Arbitraries.integers().between(0, 65_535);
        return Combinators.combine(port, port, port).as(Ports::new);
    }

    private static Arbitrary<Set<NodeFlag>> flags() {
        return Arbitraries.of(NodeFlag.class).set().map(chosen -> {
            Set<NodeFlag> flags = EnumSet.noneOf(NodeFlag.class);
            flags.addAll(chosen);
            return flags;
        });
    }

    private static Arbitrary<Header> headers() {
        Arbitrary<Long> number = Arbitraries.longs().greaterOrEqual(0);
        Arbitrary<Boolean> truth = Arbitraries.of(true, false);
        return Combinators.combine(ids(), number, number, slots(), Arbitraries.oneOf(ids(), Arbitraries.just("")), ports(),
                flags(), truth).as((id, epoch, offset, slots, master, ports, flags, isUp) -> new Header(id, epoch, epoch / 2,
                        offset, slots, master, "10.0.0.1", ports, flags, isUp, !isUp, epoch % 2 == 0));
    }

    private static Arbitrary<? extends Content> contents(MessageType type) {
        Arbitrary<Bytes> bytes = Arbitraries.strings().all().map(Bytes::of);
        return switch (type) {
            case PING, PONG, MEET -> Combinators.combine(entries().list().ofMaxSize(5), extensions()).as(Gossip::new);
            case FAIL -> ids().map(Failure::new);
            case PUBLISH, PUBLISH_SHARD -> Combinators.combine(bytes, bytes).as(Publication::new);
            case UPDATE -> Combinators.combine(ids(), Arbitraries.longs(), slots()).as(Claim::new);
            case MODULE -> Combinators.combine(Arbitraries.longs(), Arbitraries.integers().between(0, 255), bytes)
                    .as(ModuleMessage::new);
            case AUTH_REQUEST, AUTH_ACK, MFSTART -> Arbitraries.just(new Nothing());
        };
    }

    private static Arbitrary<GossipEntry> entries() {
        Arbitrary<Long> moment = Arbitraries.longs().between(0, (1L << 32) - 1);
        return Combinators.combine(ids(), moment, moment, names(), ports(), flags()).as(GossipEntry::new);
    }

    private static Arbitrary<Extensions> extensions() {
        Arbitrary<ForgottenNode> forgotten = Combinators.combine(ids(), Arbitraries.longs()).as(ForgottenNode::new);
        return Combinators.combine(names(), names(), forgotten.list().ofMaxSize(3),
                Arbitraries.oneOf(ids(), Arbitraries.just(""))).as(Extensions::new);
    }

    private static Optional<ClusterMessage> decode(byte[] bytes) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        return MessageDecoder.type(buffer).flatMap(type -> MessageDecoder.decode(type, buffer));
    }

    @Property(tries = 500)
    @Law("CLU-10")
    void decodingInvertsEncoding(@ForAll("messages") ClusterMessage message) {
        assertThat(decode(MessageEncoder.encode(message))).contains(message);
    }

    /// A corrupted message is decoded or rejected with a reason; nothing else is thrown.
    @Property(tries = 500)
    void brokenMessagesAreRefused(@ForAll("messages") ClusterMessage message, @ForAll int place, @ForAll byte wrong) {
        byte[] bytes = MessageEncoder.encode(message);
        assertThatThrownBy(() -> decode(Arrays.copyOf(bytes, bytes.length + 1)))
                .isInstanceOf(IllegalArgumentException.class);
        bytes[Math.floorMod(place, bytes.length)] = wrong;
        try {
            decode(bytes);
        } catch (IllegalArgumentException refused) {
            assertThat(refused).hasMessageContaining("Received");
        }
    }
}
