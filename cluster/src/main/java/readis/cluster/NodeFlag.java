package readis.cluster;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A node's role and condition, with the name in CLUSTER NODES and the bit on the wire.
enum NodeFlag {
    MYSELF("myself", 4),
    MASTER("master", 0),
    REPLICA("slave", 1),
    /// Possible failure: this node cannot reach it.
    PFAIL("fail?", 2),
    /// A majority of the masters cannot reach it.
    FAIL("fail", 3),
    /// It has not answered yet, so its ID is temporary.
    HANDSHAKE("handshake", 5),
    /// Its address is unknown.
    NO_ADDRESS("noaddr", 6),
    /// It has `cluster-replica-no-failover yes`.
    NO_FAILOVER("nofailover", 9),
    /// The first message to it will be MEET instead of PING.
    MEET("", 7),
    /// A master to which a spare replica may migrate.
    MIGRATE_TO("", 8),
    /// It supports heartbeat extensions.
    EXTENSIONS("", 10);

    private static final List<NodeFlag> ALL = List.of(values());

    private final String word;
    private final int bit;

    NodeFlag(String word, int bit) {
        this.word = word;
        this.bit = 1 << bit;
    }

    static Optional<NodeFlag> of(String word) {
        return ALL.stream().filter(flag -> flag.isShown() && flag.word.equalsIgnoreCase(word)).findFirst();
    }

    /// The one role that the flags of a message stand for.
    static NodeFlag role(Set<NodeFlag> flags) {
        return flags.contains(REPLICA) ? REPLICA : MASTER;
    }

    /// Whether it appears in CLUSTER NODES and `nodes.conf`.
    boolean isShown() {
        return !word.isEmpty();
    }

    static int bits(Set<NodeFlag> flags) {
        int bits = 0;
        for (NodeFlag flag : flags) {
            bits |= flag.bit;
        }
        return bits;
    }

    static Set<NodeFlag> fromBits(int bits) {
        Set<NodeFlag> flags = EnumSet.noneOf(NodeFlag.class);
        for (NodeFlag flag : ALL) {
            if ((bits & flag.bit) != 0) {
                flags.add(flag);
            }
        }
        return flags;
    }

    @Override
    public String toString() {
        return word;
    }
}
