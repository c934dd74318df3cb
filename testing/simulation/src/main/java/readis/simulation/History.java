package readis.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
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

    /// A key's move between shards. It lasts until all nodes agree on the owner.
    static final class Migration {
        private final String key;
        private final long start;
        long end = Long.MAX_VALUE;

        private Migration(String key, long start) {
            this.key = key;
            this.start = start;
        }
    }

    private final Lineage lineage;
    private final Consumer<String> violation;
    private final Anomalies anomalies;
    private final Map<String, List<Operation>> operations = new HashMap<>();
    private final Map<String, Long> sent = new HashMap<>();
    private final Map<String, String> predecessors = new HashMap<>();
    private final List<Migration> migrations = new ArrayList<>();
    private final Set<List<Object>> reported = new HashSet<>();
    private long flushedUntil = -1;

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

    /// Values created up to `time` may have been deleted on purpose.
    void flushedUntil(long time) {
        flushedUntil = time;
    }

    Migration migrating(String key, long start) {
        migrations.add(new Migration(key, start));
        return migrations.getLast();
    }

    void completed(Operation operation) {
        checkTokens(operation);
        List<Operation> earlier = operations.computeIfAbsent(operation.key(), _ -> new ArrayList<>());
        for (Operation before : earlier) {
            if (before.end() <= operation.start() && !operation.sees(before) && !isFlushed(before, operation)) {
                explain(before, operation);
            }
        }
        earlier.add(operation);
    }

    private void checkTokens(Operation operation) {
        String previous = operation.key();
        for (String token : operation.value()) {
            String known = predecessors.putIfAbsent(token, previous);
            if (!sent.containsKey(token)) {
                violate(operation, "contains " + token + ", which was refused or never sent");
            } else if (known != null && !known.equals(previous)) {
                violate(operation, "has " + token + " after " + previous + ", but it was appended after " + known);
            }
            previous = token;
        }
        if (!operation.token().isEmpty() && !operation.token().equals(previous)) {
            violate(operation, "does not end in " + operation.token() + " right after that append");
        }
    }

    private boolean isFlushed(Operation before, Operation after) {
        String first = before.value().getFirst();
        return sent.getOrDefault(first, 0L) <= flushedUntil
                && (after.value().isEmpty() || !after.value().getFirst().equals(first));
    }

    private void explain(Operation before, Operation after) {
        String id = after.position().id();
        String earlierId = before.position().id();
        boolean isIncluded = lineage.includes(after.isOnMaster() ? Position.end(id) : after.position(), before.position());
        boolean hasMoved = migrations.stream()
                .anyMatch(move -> move.key.equals(after.key()) && move.start <= after.end() && move.end >= before.start());
        Optional<String> loss = lineage.loss(id, earlierId);
        if (isIncluded && !hasMoved) {
            violate(after, lacks(before) + ", although its replication history includes that write");
        } else if (!after.isOnMaster()) {
            allow(Run.Kind.STALE, before, after, isIncluded ? "a replica does not know that a key has migrated"
                    : "this replica lags or has another history");
        } else if (loss.isEmpty()) {
            violate(after, lacks(before) + ", which no failover or restart explains");
        } else if (hasMoved) {
            allow(Run.Kind.LOST, before, after, "the key migrated, and a migration is not atomic across failovers");
        } else if (lineage.isOlder(id, earlierId)) {
            allow(Run.Kind.STALE, before, after, "a deposed master serves clients until it learns of its successor");
        } else {
            allow(Run.Kind.LOST, before, after, loss.get());
        }
    }

    /// Reports only the first anomaly of a key for each replication ID.
    private void allow(Run.Kind kind, Operation before, Operation after, String reason) {
        if (!before.token().isEmpty() && reported.add(List.of(kind, after.key(), before.position().id()))) {
            anomalies.record(kind, after.node(), after.key() + " on " + after.node() + " " + lacks(before) + ": " + reason);
        }
    }

    private static String lacks(Operation before) {
        return "lacks " + before.value().getLast() + ", seen on " + before.node();
    }

    private void violate(Operation operation, String problem) {
        violation.accept("history: " + operation.key() + " on " + operation.node() + " " + problem);
    }
}
