package readis.simulation;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import readis.simulation.Lineage.Position;

/// A slot's move between shards. It lasts until all nodes agree on the owner; an interrupted move never ends.
///
/// A move is not atomic. It may lose a key if a master of one of its own shards fails over or restarts while it lasts, or if
/// the target later loses the part of its history in which the key arrived. Nothing else excuses a loss.
final class Migration {

    private final Lineage lineage;
    private long start;

    /// The replication ID of the master through which each shard takes part.
    private final Map<String, String> histories = new HashMap<>();
    private long end = Long.MAX_VALUE;
    private Position landed = Position.NONE;

    Migration(Lineage lineage, long start) {
        this.lineage = lineage;
        this.start = start;
    }

    void involve(Position master) {
        histories.putIfAbsent(lineage.shard(master.id()), master.id());
    }

    /// Makes the move include an earlier one that has left keys behind.
    void extendBackTo(long time) {
        start = Math.min(start, time);
    }

    /// @param target where the target's history stands, with all the keys
    void finish(long time, Position target) {
        end = time;
        landed = target;
    }

    long start() {
        return start;
    }

    Set<String> shards() {
        return histories.keySet();
    }

    boolean overlaps(long from, long to) {
        return start <= to && end >= from;
    }

    /// Why the move may have gone on without `write`: the write was lost before, or the move was disturbed.
    Optional<String> loss(Position write) {
        String id = histories.getOrDefault(lineage.shard(write.id()), write.id());
        Optional<String> earlier = lineage.includes(Position.end(id), write) ? Optional.empty()
                : lineage.loss(id, write.id());
        return earlier.or(() -> lineage.upset(shards(), start, end)
                .map(upset -> upset + " while the key was migrating, and a migration is not atomic"));
    }

    /// What the history of a node must include to have the key. During the move, either master has it or redirects.
    Position destination(History.Operation read) {
        return read.start() > end ? landed
                : new Position(histories.getOrDefault(lineage.shard(read.position().id()), ""), 0);
    }
}
