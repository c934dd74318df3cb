package readis.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The family tree of replication IDs, which tells the [History] what a node must have and what it may lack.
///
///     id A  ===x=======y==|            x must survive in B; y may be lost
///     id B          \=========>        B's parent is A at the offset of the promotion
///
/// Each ID belongs to a *shard*: a master with its replicas, named after its first master. What happens in one shard excuses
/// nothing in another.
final class Lineage {

    record Position(String id, long offset) {

        static final Position NONE = new Position("", 0);

        /// Includes every write that is ever made under `id`.
        static Position end(String id) {
            return new Position(id, Long.MAX_VALUE);
        }
    }

    /// @param loss why writes after `parent` may be missing; empty if none may be
    private record Origin(String id, String shard, Position parent, Optional<String> loss) {
    }

    /// A change of a shard's master.
    private record Upset(String shard, long time, String text) {
    }

    private final Map<String, Origin> origins = new LinkedHashMap<>();
    private final Map<String, Long> highestOffsets = new HashMap<>();
    private final List<Upset> upsets = new ArrayList<>();
    private final Set<String> safeHandovers = new HashSet<>();

    void reached(Position position) {
        highestOffsets.merge(position.id(), position.offset(), Math::max);
    }

    /// A master has taken a new ID and kept all its data.
    void renamed(String shard, String oldId, String newId) {
        origins.putIfAbsent(newId, new Origin(newId, shard, Position.end(oldId), Optional.empty()));
    }

    /// Only the first node that is seen with an ID explains it.
    void forked(String shard, Position parent, String id, String loss) {
        origins.putIfAbsent(id, new Origin(id, shard, parent, Optional.of(loss)));
    }

    /// FAILOVER and CLUSTER FAILOVER lose nothing, unless they are forced or a process of that shard fails meanwhile.
    void expectSafeHandover(String shard, boolean isSafe) {
        if (isSafe) {
            safeHandovers.add(shard);
        } else {
            safeHandovers.remove(shard);
        }
    }

    void promoted(String shard, String node, Position parent, String id, boolean isHandover) {
        if (isHandover && safeHandovers.contains(shard)) {
            forked(shard, new Position(parent.id(), highestOffsets.getOrDefault(parent.id(), 0L)), id,
                    "another master still accepted writes after the handover to " + node);
        } else {
            forked(shard, parent, id, node + " was promoted without it, and replication is asynchronous");
        }
    }

    void upset(String shard, long time, String text) {
        upsets.add(new Upset(shard, time, text));
    }

    /// The first failover or restart of a master in one of these shards and in this period.
    Optional<String> upset(Set<String> shards, long from, long to) {
        return upsets.stream().filter(upset -> shards.contains(upset.shard()) && from <= upset.time() && upset.time() <= to)
                .map(Upset::text).findFirst();
    }

    String shard(String id) {
        return origins.containsKey(id) ? origins.get(id).shard() : "";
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

    /// The failover or restart that separates two histories of one shard, if there is one.
    Optional<String> loss(String id, String other) {
        return shard(id).equals(shard(other)) ? firstFork(id, other).or(() -> firstFork(other, id)) : Optional.empty();
    }

    /// The oldest fork among the ancestors of `id` that `other` does not share.
    private Optional<String> firstFork(String id, String other) {
        Optional<String> oldest = Optional.empty();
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
