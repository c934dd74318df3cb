package readis.cluster;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// One entry of a [ClusterMap]: what this node knows about a peer or about itself (Redis: `clusterNode`).
///
/// The private fields are durable, and each change to one is reported to the map. The other fields are observations that a
/// restart may lose. Times are Unix milliseconds; 0 means never.
final class ClusterNode {

    /// Its replication offset, from its latest message.
    long offset;
    long createdAt;
    /// When the unanswered PING was sent; 0 if none is outstanding.
    long pingSent;
    long lastPong;
    /// When any message last arrived from it.
    long lastData;
    long failedSince;
    /// When this node last voted for one of its replicas.
    long votedAt;
    /// Since when it has had no working replica.
    long orphanedSince;
    /// Whether it has been a master beside this node's master, and no replica since.
    boolean isInOtherShard;
    /// Whether this node has stopped following it, after a failover or a move, and has seen it only as a master since.
    boolean isFormerMaster;
    /// Whether its latest heartbeat had no shard ID, like those of Redis 7.0. False until one has arrived.
    boolean sendsNoShardId;
    /// The masters that cannot reach it, with the time of their latest report.
    final Map<ClusterNode, Long> failureReports = new LinkedHashMap<>();

    private final Runnable onChange;
    private final Set<NodeFlag> flags = EnumSet.noneOf(NodeFlag.class);
    private final BitSet slots = new BitSet();
    private final List<ClusterNode> replicas = new ArrayList<>();
    private Optional<ClusterNode> master = Optional.empty();
    private String id;
    private String shardId;
    private String ip = "";
    private Ports ports = Ports.NONE;
    private String hostName = "";
    private String nickname = "";
    private long configEpoch;
    /// Cached, because it is read for every node on every tick while the cluster is down.
    private int slotCount;

    ClusterNode(String id, String shardId, Runnable onChange) {
        this.id = id;
        this.shardId = shardId;
        this.onChange = onChange;
    }

    private <T> T update(T old, T value) {
        if (!old.equals(value)) {
            onChange.run();
        }
        return value;
    }

    String id() {
        return id;
    }

    /// Only for [ClusterMap#rename], which also updates its index.
    void setId(String value) {
        id = update(id, value);
    }

    /// Shared by a master and its replicas.
    String shardId() {
        return shardId;
    }

    void setShardId(String value) {
        shardId = update(shardId, value);
    }

    /// Empty if unknown.
    String ip() {
        return ip;
    }

    Ports ports() {
        return ports;
    }

    void setAddress(String newIp, Ports newPorts) {
        ip = update(ip, newIp);
        ports = update(ports, newPorts);
    }

    /// Its `cluster-announce-hostname`, or empty.
    String hostName() {
        return hostName;
    }

    /// Its `cluster-announce-human-nodename`, or empty.
    String nickname() {
        return nickname;
    }

    void setNames(String newHostName, String newNickname) {
        hostName = update(hostName, newHostName);
        nickname = update(nickname, newNickname);
    }

    /// The version of its claim to its slots: of two claims to a slot, the higher config epoch wins.
    long configEpoch() {
        return configEpoch;
    }

    void setConfigEpoch(long value) {
        configEpoch = update(configEpoch, value);
    }

    Set<NodeFlag> flags() {
        return Collections.unmodifiableSet(flags);
    }

    boolean is(NodeFlag flag) {
        return flags.contains(flag);
    }

    void set(NodeFlag flag, boolean isSet) {
        boolean changed = isSet ? flags.add(flag) : flags.remove(flag);
        if (changed && flag.isShown()) {
            onChange.run();
        }
    }

    boolean isReachable() {
        return !is(NodeFlag.FAIL) && !is(NodeFlag.PFAIL);
    }

    boolean isReplica() {
        return is(NodeFlag.REPLICA);
    }

    boolean isMaster() {
        return is(NodeFlag.MASTER);
    }

    /// Only masters that own slots vote in elections.
    boolean isVoter() {
        return isMaster() && slotCount > 0;
    }

    /// Whether it is the master of a shard, even an empty one. A former master without slots does not count: it may have
    /// lost them in a failover, and then it is still in this node's shard.
    boolean leadsAShard() {
        return isFormerMaster ? isVoter() : isMaster();
    }

    /// Its master, if it is a replica and that master is known.
    Optional<ClusterNode> master() {
        return master;
    }

    /// The node whose slots and config epoch it advertises.
    ClusterNode masterOrSelf() {
        return master.orElse(this);
    }

    boolean isReplicaOf(ClusterNode node) {
        return master.equals(Optional.of(node));
    }

    List<ClusterNode> replicas() {
        return Collections.unmodifiableList(replicas);
    }

    /// Marks it as a replica of a master that may not be known yet.
    void demote() {
        set(NodeFlag.MASTER, false);
        set(NodeFlag.MIGRATE_TO, false);
        set(NodeFlag.REPLICA, true);
        isInOtherShard = false;
        isFormerMaster = false;
    }

    void follow(ClusterNode newMaster) {
        demote();
        leaveMaster();
        master = update(master, Optional.of(newMaster));
        newMaster.replicas.add(this);
        newMaster.set(NodeFlag.MIGRATE_TO, true);
    }

    /// Marks it as a master. A promoted replica inherits its shard's entitlement to replicas.
    void promote() {
        if (master.isPresent() && !is(NodeFlag.MYSELF)) {
            set(NodeFlag.MIGRATE_TO, true);
        }
        leaveMaster();
        set(NodeFlag.REPLICA, false);
        set(NodeFlag.MASTER, true);
    }

    /// Forgets its master without changing its role.
    void leaveMaster() {
        master.ifPresent(old -> {
            old.replicas.remove(this);
            if (old.replicas.isEmpty()) {
                old.set(NodeFlag.MIGRATE_TO, false);
            }
        });
        master = update(master, Optional.empty());
    }

    int slotCount() {
        return slotCount;
    }

    /// A copy of the set of slots that it owns.
    BitSet slots() {
        return (BitSet) slots.clone();
    }

    /// Only for [ClusterMap], which also updates its table of owners.
    void toggleSlot(int slot) {
        slots.flip(slot);
        slotCount += slots.get(slot) ? 1 : -1;
        onChange.run();
    }

    /// As log lines name a node.
    @Override
    public String toString() {
        return id + " (" + nickname + ")";
    }
}
