package readis.cluster;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import readis.cluster.ClusterMessage.Content;
import readis.cluster.ClusterMessage.Extensions;
import readis.cluster.ClusterMessage.Gossip;
import readis.cluster.ClusterMessage.GossipEntry;
import readis.cluster.ClusterMessage.Header;
import readis.cluster.ClusterMessage.Nothing;

/// Builds a message from a peer to a [ScriptedNode]. Whatever the test does not set agrees with that node's map.
final class PeerMessage {

    private final ScriptedNode receiver;
    private final String name;
    private final List<GossipEntry> entries = new ArrayList<>();
    private final Set<NodeFlag> flags = EnumSet.noneOf(NodeFlag.class);
    private Extensions extensions = new Extensions("", "", List.of(), "");
    private long epoch;
    private long configEpoch;
    private long offset;
    private BitSet slots = new BitSet();
    private String master = "";
    private String ip = "";
    private boolean isPaused;
    private boolean isForced;

    PeerMessage(ScriptedNode receiver, String name) {
        this.receiver = receiver;
        this.name = name;
        epoch = receiver.map.epochs().current();
        receiver.map.node(Topology.id(name)).ifPresent(node -> {
            configEpoch = node.masterOrSelf().configEpoch();
            slots = node.masterOrSelf().slots();
            master = node.master().map(ClusterNode::id).orElse("");
        });
    }

    static BitSet slots(int... numbers) {
        BitSet slots = new BitSet();
        IntStream.of(numbers).forEach(slots::set);
        return slots;
    }

    PeerMessage epoch(long value) {
        epoch = value;
        return this;
    }

    PeerMessage claiming(long claimEpoch, int... numbers) {
        configEpoch = claimEpoch;
        slots = slots(numbers);
        return this;
    }

    PeerMessage asMaster() {
        master = "";
        return this;
    }

    PeerMessage asReplicaOf(String other) {
        master = Topology.id(other);
        return this;
    }

    PeerMessage offset(long value) {
        offset = value;
        return this;
    }

    PeerMessage paused(boolean value) {
        isPaused = value;
        return this;
    }

    PeerMessage forced(boolean value) {
        isForced = value;
        return this;
    }

    PeerMessage announcing(String address) {
        ip = address;
        return this;
    }

    PeerMessage flags(Collection<NodeFlag> values) {
        flags.addAll(values);
        return this;
    }

    PeerMessage extensions(Extensions values) {
        extensions = values;
        return this;
    }

    /// Without it, a heartbeat has no shard ID, like those of Redis 7.0.
    PeerMessage inShard(String shardId) {
        return extensions(new Extensions("", "", List.of(), shardId));
    }

    PeerMessage gossip(GossipEntry entry) {
        entries.add(entry);
        return this;
    }

    PeerMessage gossip(String other, NodeFlag... seen) {
        return gossip(new GossipEntry(Topology.id(other), 0, 0, other, Topology.PORTS, Set.of(seen)));
    }

    /// The body that a message of this type has unless the test supplies one.
    Content body(MessageType type) {
        return switch (type) {
            case PING, PONG, MEET -> new Gossip(entries, extensions);
            default -> new Nothing();
        };
    }

    byte[] encode(MessageType type, Content content) {
        return MessageEncoder.encode(new ClusterMessage(type, new Header(Topology.id(name), epoch, configEpoch, offset,
                slots, master, ip, Topology.PORTS, flags, true, isPaused, isForced), content));
    }

    void send(MessageType type) {
        send(type, body(type));
    }

    /// A PONG arrives on the receiver's outbound link, any other message on an inbound one.
    void send(MessageType type, Content content) {
        receiver.receive(receiver.link(name, type == MessageType.PONG), encode(type, content));
    }
}
