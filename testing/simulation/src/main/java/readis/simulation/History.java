package readis.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import readis.simulation.Lineage.Position;

/// Checks the clients' reads and appends for linearizability, key by key (law SIM-5). It shares no code with the server.
///
/// Each append adds a unique token and returns the whole value, so the order of the appends is visible and no search is
/// needed. A history is linearizable if each token always follows the same predecessor, and each operation sees all that
/// the operations which ended before it began have seen.
///
/// Redis gives up the second rule in a few cases. Each operation carries its node's replication ID and offset, from which
/// the [Lineage] decides whether it is one of them.
final class History {

    /// @param token what it appended; empty for a read
    /// @param position the node's replication ID and offset, counting this operation
    record Operation(String key, String token, String node, boolean isOnMaster, Position position, long start, long end,
            List<String> value) {

        /// Compares only one token, since equal tokens have equal predecessors.
        boolean sees(Operation other) {
            int length = other.value.size();
            return length == 0 || (length <= value.size() && value.get(length - 1).equals(other.value.getLast()));
        }
    }

    /// Receives the lost writes and stale reads that Redis allows.
    interface Anomalies {
        void record(Run.Kind kind, String node, String text);
    }

    /// FLUSHALL or FLUSHDB on one shard. Until its reply arrives, it may run at any time.
    static final class Flush {
        private final String shard;
        long end = Long.MAX_VALUE;

        private Flush(String shard) {
            this.shard = shard;
        }
    }

    private final Lineage lineage;
    private final Consumer<String> violation;
    private final Anomalies anomalies;
    private final Map<String, List<Operation>> operations = new HashMap<>();
    private final Map<String, Long> sent = new HashMap<>();
    private final Map<String, String> predecessors = new HashMap<>();
    private final Map<String, List<Migration>> migrations = new HashMap<>();
    private final List<Flush> flushes = new ArrayList<>();
    private final Set<List<String>> witnessed = new HashSet<>();
    private final Set<List<Object>> reported = new HashSet<>();
    private final List<Operation> appends = new ArrayList<>();
    /// The latest operation of a master on each key. A run ends with appends to the masters that all nodes agree on.
    private final Map<String, Operation> latest = new HashMap<>();

    History(Lineage lineage, Consumer<String> violation, Anomalies anomalies) {
        this.lineage = lineage;
        this.violation = violation;
        this.anomalies = anomalies;
    }

    /// From now on the token may appear, even if its client never gets a reply.
    void sent(String token, long time) {
        sent.put(token, time);
    }

    /// An append was answered with an error, so its token must never appear.
    void refused(String token) {
        sent.remove(token);
    }

    Flush flushing(String shard) {
        flushes.add(new Flush(shard));
        return flushes.getLast();
    }

    void refused(Flush flush) {
        flushes.remove(flush);
    }

    /// The moves of a key so far, to which the caller may add.
    List<Migration> migrations(String key) {
        return migrations.computeIfAbsent(key, _ -> new ArrayList<>());
    }

    void completed(Operation operation) {
        checkTokens(operation);
        if (!operation.token().isEmpty()) {
            appends.add(operation);
        }
        if (operation.isOnMaster()) {
            latest.put(operation.key(), operation);
        }
        List<Operation> earlier = operations.computeIfAbsent(operation.key(), _ -> new ArrayList<>());
        for (Operation before : earlier) {
            if (before.end() <= operation.start() && !operation.sees(before)) {
                explain(before, operation);
            }
        }
        // Later witnesses of the same value in the same history demand no more than the first.
        if (!operation.value().isEmpty() && witnessed.add(List.of(operation.value().getLast(), operation.position().id()))) {
            earlier.add(operation);
        }
    }

    AppendCounts appendCounts() {
        return new AppendCounts(appends.size(), appends.stream().filter(this::isLost).count());
    }

    /// Only the final value decides. While two masters compete, each lacks the other's appends, but one side's may survive.
    private boolean isLost(Operation append) {
        Operation last = latest.getOrDefault(append.key(), append);
        return append.end() <= last.start() && !last.sees(append) && !isFlushed(append, last, migrations(append.key()));
    }

    private void checkTokens(Operation operation) {
        String previous = operation.key();
        for (String token : operation.value()) {
            String known = predecessors.putIfAbsent(token, previous);
            if (!sent.containsKey(token)) {
                violate(operation, "with the append " + token + ", which was refused or never sent");
            } else if (known != null && !known.equals(previous)) {
                violate(operation, "with the append " + token + " after " + previous
                        + ", although it was first seen after " + known);
            }
            previous = token;
        }
        if (!operation.token().isEmpty() && !operation.token().equals(previous)) {
            violate(operation, "without " + operation.token() + " at its end, right after that append");
        }
    }

    /// Whether the whole value was deleted on purpose, in a shard that held it.
    private boolean isFlushed(Operation before, Operation after, List<Migration> moves) {
        String first = before.value().getFirst();
        return (after.value().isEmpty() || !after.value().getFirst().equals(first)) && flushes.stream()
                .anyMatch(flush -> sent.getOrDefault(first, 0L) <= flush.end
                        && (flush.shard.equals(lineage.shard(before.position().id()))
                                || moves.stream().anyMatch(move -> move.shards().contains(flush.shard))));
    }

    /// Follows the write through the key's migrations, to the position that the reader's history must include.
    private void explain(Operation before, Operation after) {
        List<Migration> moves = migrations(after.key()).stream()
                .filter(move -> move.overlaps(before.start(), after.end())).toList();
        if (isFlushed(before, after, moves)) {
            return;
        }
        Position write = before.position();
        for (Migration move : moves) {
            Optional<String> loss = move.loss(write);
            if (loss.isPresent()) {
                allow(after.isOnMaster() ? Run.Kind.LOST : Run.Kind.STALE, before, after, loss.get());
                return;
            } else if (!after.isOnMaster() && move.overlaps(after.start(), after.end())) {
                allow(Run.Kind.STALE, before, after, "a replica does not know that a key is migrating");
                return;
            }
            write = move.destination(after);
        }
        explain(before, after, write, !moves.isEmpty());
    }

    private void explain(Operation before, Operation after, Position write, boolean hasMoved) {
        String id = after.position().id();
        Optional<String> loss = lineage.loss(id, write.id());
        if (lineage.includes(after.isOnMaster() ? Position.end(id) : after.position(), write)) {
            violate(after, without(before) + (hasMoved ? ", although nothing disturbed the key's migration"
                    : ", although its replication history includes that write"));
        } else if (!after.isOnMaster()) {
            allow(Run.Kind.STALE, before, after, "this replica lags or has a different history");
        } else if (loss.isEmpty()) {
            violate(after, without(before) + ", which no failover or restart explains");
        } else if (lineage.isOlder(id, write.id())) {
            allow(Run.Kind.STALE, before, after, "a deposed master serves clients until it learns of its successor");
        } else {
            allow(Run.Kind.LOST, before, after, (hasMoved ? "the key had just migrated; " : "") + loss.get());
        }
    }

    /// Reports only the first anomaly of a key for each replication ID.
    private void allow(Run.Kind kind, Operation before, Operation after, String reason) {
        if (!before.token().isEmpty() && reported.add(List.of(kind, after.key(), before.position().id()))) {
            anomalies.record(kind, after.node(), returned(after, without(before)) + ": " + reason);
        }
    }

    private static String without(Operation before) {
        return String.format(Locale.ROOT, "without the append that %s %s at %.3f s", before.node(),
                before.token().isEmpty() ? "showed" : "acknowledged", before.end() / 1000.0);
    }

    private static String returned(Operation operation, String how) {
        return operation.node() + " returned " + operation.key() + " " + how;
    }

    private void violate(Operation operation, String problem) {
        violation.accept("history: " + returned(operation, problem));
    }
}
