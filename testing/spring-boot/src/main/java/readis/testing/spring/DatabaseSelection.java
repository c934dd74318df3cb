package readis.testing.spring;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import readis.testing.TestRedis;

/// The database that one application context has selected for [TestRedis#call].
///
/// A server may serve several contexts, and Spring reuses them in any order. So each keeps its selection, and what its tests
/// have chosen with [TestRedis#useDatabase], for [DatabaseListener] to restore. Contexts with the same database share that
/// choice.
final class DatabaseSelection {

    private record State(int database, OptionalInt chosenByTest) {
    }

    private static final State INITIAL = new State(0, OptionalInt.empty());
    /// The state of the context that used each server last.
    private static final Map<TestRedis, State> LATEST = Collections.synchronizedMap(new WeakHashMap<>());
    /// The database of the context that started last on each server.
    private static final Map<TestRedis, Integer> STARTED = Collections.synchronizedMap(new WeakHashMap<>());

    private final Map<TestRedis, State> own = new ConcurrentHashMap<>();

    /// For the start of the context. The keys that the test has seeded so far are copied, unless it has seeded the new
    /// database itself.
    void select(int to, TestRedis redis) {
        State state = new State(to, OptionalInt.empty());
        own.put(redis, state);
        STARTED.put(redis, to);
        int from = latest(redis).database();
        if (from == to) {
            return;
        }
        LATEST.put(redis, state);
        String filled = redis.call("INFO", "keyspace").toString();
        if (filled.contains("db" + from + ":") && !filled.contains("db" + to + ":")) {
            redis.assumeDatabase(from);
            ((List<?>) redis.call("KEYS", "*")).forEach(key -> redis.call("COPY", key, key, "DB", to));
        }
        redis.assumeDatabase(to);
    }

    /// For the end of a test.
    void save() {
        own.forEach((redis, state) -> {
            if (latest(redis).database() == state.database()) {
                State now = new State(state.database(), redis.chosenDatabase());
                own.put(redis, now);
                LATEST.put(redis, now);
            }
        });
    }

    /// For the start of a test. It copies nothing, and keeps a choice that was made since the last test ended, as in the
    /// constructor of the test class.
    void restore() {
        own.forEach(DatabaseSelection::switchTo);
    }

    /// For a test class whose context has yet to start. It undoes [#restore], so that the reuse of other contexts does not
    /// decide where `@BeforeAll` methods seed, or what [#select] copies.
    static void prepareStart() {
        Map<TestRedis, Integer> started = new HashMap<>();
        STARTED.forEach(started::put);
        started.forEach((redis, database) -> {
            try {
                switchTo(redis, new State(database, OptionalInt.empty()));
            } catch (IllegalStateException closedOrBusy) {
                // The class may not even use this server.
            }
        });
    }

    private static void switchTo(TestRedis redis, State state) {
        State latest = latest(redis);
        if (latest.database() != state.database()) {
            OptionalInt chosen = redis.chosenDatabase();
            OptionalInt choice = chosen.equals(latest.chosenByTest()) ? state.chosenByTest() : chosen;
            choice.ifPresentOrElse(redis::useDatabase, () -> redis.assumeDatabase(state.database()));
            LATEST.put(redis, new State(state.database(), choice));
        }
    }

    private static State latest(TestRedis redis) {
        return LATEST.getOrDefault(redis, INITIAL);
    }
}
