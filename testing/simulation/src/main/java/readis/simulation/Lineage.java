package readis.simulation;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// The family tree of replication IDs, which tells the [History] what a node must have and what it may lack.
///
///     id A  ===x=======y==|            x must survive in B; y may be lost
///     id B          \=========>        B's parent is A at the offset of the promotion
final class Lineage {

    record Position(String id, long offset) {

        static final Position NONE = new Position("", 0);

        /// Includes every write that is ever made under `id`.
        static Position end(String id) {
            return new Position(id, Long.MAX_VALUE);
        }
    }

    /// @param loss why writes after `parent` may be missing; empty if none may be
    private record Origin(String id, Position parent, Optional<String> loss) {
    }

    private final Map<String, Origin> origins = new LinkedHashMap<>();
    private final Map<String, Long> highestOffsets = new HashMap<>();
    private Optional<String> latestLoss = Optional.empty();
    private boolean isHandoverSafe;

    void reached(Position position) {
        highestOffsets.merge(position.id(), position.offset(), Math::max);
    }

    /// A master has taken a new ID and kept all its data.
    void renamed(String oldId, String newId) {
        origins.putIfAbsent(newId, new Origin(newId, Position.end(oldId), Optional.empty()));
    }

    void forked(Position parent, String id, String loss) {
        latestLoss = Optional.of(loss);
        origins.putIfAbsent(id, new Origin(id, parent, latestLoss));
    }

    /// FAILOVER and CLUSTER FAILOVER lose nothing, unless they are forced or a process fails meanwhile.
    void expectSafeHandover(boolean isSafe) {
        isHandoverSafe = isSafe;
    }

    void promoted(String node, Position parent, String id, boolean isHandover) {
        if (isHandover && isHandoverSafe) {
            forked(new Position(parent.id(), highestOffsets.getOrDefault(parent.id(), 0L)), id,
                    "another master still accepted writes after the handover to " + node);
        } else {
            forked(parent, id, node + " was promoted without it, and replication is asynchronous");
        }
    }

    /// Whether the data at `later` results from all writes up to `earlier`.
    boolean includes(Position later, Position earlier) {
        if (later.id().equals(earlier.id())) {
            return later.offset() >= earlier.offset();
        }
        Origin origin = origins.get(later.id());
        return origin != null
                && includes(new Position(origin.parent().id(), Math.min(origin.parent().offset(), later.offset())), earlier);
    }

    /// The failover or restart that separates the history `id` from `other`, if there has been any.
    Optional<String> loss(String id, String other) {
        Optional<String> oldest = latestLoss;
        for (Origin origin = origins.get(id); origin != null && !descends(other, origin.id());
                origin = origins.get(origin.parent().id())) {
            oldest = origin.loss().isPresent() ? origin.loss() : oldest;
        }
        return oldest;
    }

    /// Whether `id` had a master before `other` did.
    boolean isOlder(String id, String other) {
        return origins.keySet().stream().takeWhile(known -> !known.equals(other)).anyMatch(id::equals);
    }

    private boolean descends(String id, String ancestor) {
        return includes(Position.end(id), new Position(ancestor, 0));
    }
}
