package readis.cluster;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The owner of a node's durable state: the known nodes, the owner of each slot, open migrations and the epochs (Redis:
/// `clusterState`). It is empty on a server that is not a cluster node.
///
/// The map creates its [ClusterNode]s and its [Epochs], and they report every change to it. Callers therefore never ask for
/// a save and cannot forget one: [Cluster#flush] writes `nodes.conf` whenever the map [is unsaved][#isUnsaved].
final class ClusterMap {

    /// Consecutive slots, including the last.
    record Range(int first, int last) {

        @Override
        public String toString() {
            return first == last ? String.valueOf(first) : first + "-" + last;
        }
    }

    private final Epochs epochs = new Epochs(this::changed);
    /// Also kept as a list, because every heartbeat samples from it.
    private final List<ClusterNode> nodes = new ArrayList<>();
    private final Map<String, ClusterNode> nodesById = new HashMap<>();
    private final ClusterNode[] owners = new ClusterNode[HashSlot.COUNT];
    private final Map<Integer, ClusterNode> migrating = new HashMap<>();
    private final Map<Integer, ClusterNode> importing = new HashMap<>();
    /// Slots that their recorded owner has stopped claiming. Not durable.
    private final BitSet unclaimed = new BitSet();
    private Optional<ClusterNode> myself = Optional.empty();
    private boolean isAwaitingSync;
    private boolean isUnsaved;

    private void changed() {
        isUnsaved = true;
    }

    boolean isUnsaved() {
        return isUnsaved;
    }

    void markSaved() {
        isUnsaved = false;
    }

    Epochs epochs() {
        return epochs;
    }

    /// The highest of the current epoch and all config epochs.
    long maxEpoch() {
        return nodes.stream().mapToLong(ClusterNode::configEpoch).reduce(epochs.current(), Math::max);
    }

    /// Gives this node the highest config epoch without an election; false if it has it already (Redis:
    /// `clusterBumpConfigEpochWithoutConsensus`).
    boolean bumpConfigEpoch() {
        if (myself().configEpoch() != 0 && myself().configEpoch() == maxEpoch()) {
            return false;
        }
        myself().setConfigEpoch(epochs.increment());
        return true;
    }

    boolean hasMyself() {
        return myself.isPresent();
    }

    ClusterNode myself() {
        return myself.orElseThrow();
    }

    void setMyself(ClusterNode node) {
        node.set(NodeFlag.MYSELF, true);
        myself = Optional.of(node);
    }

    /// Whether this node is a replica that has not synced since it changed shards.
    boolean isAwaitingSync() {
        return isAwaitingSync;
    }

    void setAwaitingSync(boolean value) {
        isAwaitingSync = value;
        changed();
    }

    /// All nodes, in the order in which they were added.
    List<ClusterNode> nodes() {
        return Collections.unmodifiableList(nodes);
    }

    Optional<ClusterNode> node(String id) {
        return Optional.ofNullable(nodesById.get(id));
    }

    List<ClusterNode> voters() {
        return nodes.stream().filter(ClusterNode::isVoter).toList();
    }

    /// More than half of the voters, reachable or not.
    int majority() {
        return voters().size() / 2 + 1;
    }

    ClusterNode add(String id, String shardId) {
        ClusterNode node = new ClusterNode(id, shardId, this::changed);
        nodes.add(node);
        nodesById.put(id, node);
        changed();
        return node;
    }

    /// Removes a node that owns no slot, and every reference to it.
    void remove(ClusterNode node) {
        migrating.values().removeIf(node::equals);
        importing.values().removeIf(node::equals);
        nodes.forEach(other -> other.failureReports.remove(node));
        List.copyOf(node.replicas()).forEach(ClusterNode::leaveMaster);
        node.leaveMaster();
        nodes.remove(node);
        nodesById.remove(node.id());
        changed();
    }

    void rename(ClusterNode node, String id) {
        nodesById.remove(node.id());
        node.setId(id);
        nodesById.put(id, node);
    }

    Optional<ClusterNode> owner(int slot) {
        return Optional.ofNullable(owners[slot]);
    }

    boolean isMine(int slot) {
        return owners[slot] == myself();
    }

    /// Makes `node` the only owner of `slot`. In a cluster that uses replicas, its first slot entitles it to one.
    void assign(int slot, ClusterNode node) {
        release(slot);
        owners[slot] = node;
        node.toggleSlot(slot);
        if (node.slotCount() == 1 && nodes.stream().anyMatch(other -> !other.replicas().isEmpty())) {
            node.set(NodeFlag.MIGRATE_TO, true);
        }
    }

    /// Leaves `slot` without an owner.
    void release(int slot) {
        if (owners[slot] != null) {
            owners[slot].toggleSlot(slot);
            owners[slot] = null;
            unclaimed.clear(slot);
        }
    }

    /// Records which of its slots `owner` still claims. It keeps the others until a new owner claims them, because a second
    /// redirection serves a client better than an error.
    void setClaimed(ClusterNode owner, BitSet claimed) {
        owner.slots().stream().forEach(slot -> unclaimed.set(slot, !claimed.get(slot)));
    }

    /// The slots that `owner` owns and still claims.
    BitSet claimedBy(ClusterNode owner) {
        BitSet slots = owner.slots();
        slots.andNot(unclaimed);
        return slots;
    }

    /// The config epoch of the standing claim to `slot`, or -1 if any node may take it.
    long claimEpoch(int slot) {
        return owners[slot] == null || unclaimed.get(slot) ? -1 : owners[slot].configEpoch();
    }

    Optional<ClusterNode> migratingTo(int slot) {
        return Optional.ofNullable(migrating.get(slot));
    }

    Optional<ClusterNode> importingFrom(int slot) {
        return Optional.ofNullable(importing.get(slot));
    }

    void startMigrating(int slot, ClusterNode target) {
        migrating.put(slot, target);
        changed();
    }

    void startImporting(int slot, ClusterNode source) {
        importing.put(slot, source);
        changed();
    }

    void stopMigrating(int slot) {
        migrating.remove(slot);
        changed();
    }

    void stopImporting(int slot) {
        importing.remove(slot);
        changed();
    }

    /// Whether `slot` is migrating or importing.
    boolean isOpen(int slot) {
        return !migrating.isEmpty() && migrating.containsKey(slot) || !importing.isEmpty() && importing.containsKey(slot);
    }

    List<Integer> openSlots() {
        return Stream.concat(migrating.keySet().stream(), importing.keySet().stream()).distinct().sorted().toList();
    }

    void close(int slot) {
        stopMigrating(slot);
        stopImporting(slot);
    }

    /// The slots that `node` owns, in ascending order.
    static List<Range> rangesOf(ClusterNode node) {
        List<Range> ranges = new ArrayList<>();
        BitSet slots = node.slots();
        int first = slots.nextSetBit(0);
        while (first >= 0) {
            int end = slots.nextClearBit(first);
            ranges.add(new Range(first, end - 1));
            first = slots.nextSetBit(end);
        }
        return ranges;
    }
}
