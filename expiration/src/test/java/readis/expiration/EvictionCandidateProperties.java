package readis.expiration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.storage.Combinations;
import readis.storage.Database;
import readis.storage.KeyspaceEvent;
import readis.storage.Value;
import readis.storage.scenarios.ScenarioServer;
import readis.storage.scenarios.Scenarios;
import readis.storage.strings.StringValue;

/// Checks each evicted key, while the policy, the limit and the TTLs change under the eviction pool. Two databases have keys
/// of the same names. Eviction runs after each line, as it does before the next request.
@StatisticsReport(onFailureOnly = true)
class EvictionCandidateProperties {

    private static final String POLICY = "CONFIG SET maxmemory-policy ";
    private static final String TAGS = "-- from now on, each key takes 200 more bytes outside the keyspace, as tags do --";
    private static final String LOAD = "-- database 2 loads a key with a TTL from a snapshot, which publishes no event --";
    /// By how many bytes a new limit is below the used memory.
    private static final List<Integer> EXCESSES = List.of(-300, 0, 1, 100, 400, 3000);

    /// A server whose evictions are compared with the law.
    private static final class Trial {
        private final ExpirationEvents events = new ExpirationEvents();
        private final ScenarioServer server = events.server;
        private String policy = "noeviction";
        private Map<String, ScenarioServer.Stored> before = Map.of();
        private long used;
        private int evictions;
        private int loadedKeys;

        Trial() {
            server.addEvent(TAGS, () -> events.externalBytesPerKey = 200);
            server.addEvent(LOAD, this::loadKey);
            for (int excess : EXCESSES) {
                server.addEvent(newLimit(excess),
                        () -> server.run("CONFIG SET maxmemory " + Math.max(1, usedMemory() - excess)));
            }
            server.keyspace().listen(event -> {
                if (event.kind() == KeyspaceEvent.Kind.EVICTED) {
                    checkEviction(event.database() + ":" + event.key());
                }
            });
        }

        void run(String line) {
            server.run(line);
            if (line.startsWith(POLICY)) {
                policy = line.substring(POLICY.length());
            }
            before = server.data();
            used = usedMemory();
            events.eviction.beforeSleep();
            events.eviction.check(true);
        }

        private void loadKey() {
            Database database = server.keyspace().databases().get(2);
            Bytes key = Bytes.of("loaded" + loadedKeys++);
            database.restore(key, StringValue.of(Bytes.of("x")));
            database.setDeadline(key, Value.NEVER - 1);
        }

        private boolean isCandidate(ScenarioServer.Stored stored) {
            return policy.startsWith("allkeys") || (policy.startsWith("volatile") && stored.deadline() != Value.NEVER);
        }

        List<String> candidates() {
            Map<String, ScenarioServer.Stored> data = server.data();
            return data.keySet().stream().filter(key -> isCandidate(data.get(key))).toList();
        }

        private void checkEviction(String key) {
            long limit = events.eviction.limit();
            assertThat(limit > 0 && used > limit)
                    .withFailMessage("%s was evicted with %s bytes in use, although maxmemory is %s", key, used, limit)
                    .isTrue();
            ScenarioServer.Stored stored = before.remove(key);
            assertThat(stored).withFailMessage("%s was evicted, but did not exist", key).isNotNull();
            boolean hasTtl = stored.deadline() != Value.NEVER;
            assertThat(isCandidate(stored))
                    .withFailMessage("%s, which has %s TTL, was evicted under %s", key, hasTtl ? "a" : "no", policy)
                    .isTrue();
            used = usedMemory();
            evictions++;
        }

        /// Adds up the values, because an error in the keyspace's running total would cause needless evictions.
        private long usedMemory() {
            long bytes = events.externalBytes();
            List<Value> values = new ArrayList<>();
            for (Database database : server.keyspace().databases()) {
                bytes += database.tableWeight();
                if (database.size() > 0) {
                    database.forEach((_, value) -> values.add(value));
                }
            }
            return bytes + values.stream().mapToLong(Value::weight).sum();
        }
    }

    @Property(tries = 400)
    @Law("EXP-12")
    void onlyCandidatesAreEvictedAndOnlyAboveTheLimit(@ForAll("scenarios") List<String> scenario) {
        Trial trial = new Trial();
        scenario.forEach(trial::run);
        Scenarios.cover("more keys are evicted than the pool holds", trial.evictions > EvictionPool.SIZE, 10);
    }

    /// A policy with a queue of its own must also learn of the keys that loading and SWAPDB bring.
    @Property(tries = 400)
    @Law("EXP-13")
    void memoryRunsOutOnlyWhenNoCandidateIsLeft(@ForAll("scenarios") List<String> scenario) {
        Trial trial = new Trial();
        boolean ranOutAfterEvictions = false;
        for (String line : scenario) {
            trial.run(line);
            if (trial.events.eviction.isOutOfMemory()) {
                assertThat(trial.candidates()).as("the keys that %s could still evict when it gave up", trial.policy)
                        .isEmpty();
                ranOutAfterEvictions |= trial.evictions > 0;
            }
        }
        Scenarios.cover("memory runs out after evictions", ranOutAfterEvictions, 10);
    }

    private static String newLimit(int excess) {
        return "-- maxmemory is set to the used memory %s %s --".formatted(excess < 0 ? "+" : "-", Math.abs(excess));
    }

    @Provide
    Arbitrary<List<String>> scenarios() {
        Combinations policies = Combinations.of(POLICY.strip()).thenOneOf(EvictionPolicy.words());
        Combinations limits = new Combinations(EXCESSES.stream().map(EvictionCandidateProperties::newLimit).toList());
        Combinations sets = Combinations.of("SET k1 x", "SET k{1..8} 1", "SET k{1..8} x", "SET t{1..60} x")
                .thenOneOf("", "PX 5", "EX 100");
        Combinations settings = Combinations.of(TAGS, ExpirationEvents.SLOW_CPU, "CONFIG SET maxmemory 0",
                "CONFIG SET maxmemory-samples 1", "CONFIG SET maxmemory-samples 20");
        return Scenarios.of(List.of(policies, settings, sets), 25, List.of(policies, limits, limits, sets, sets, settings,
                Combinations.of("PERSIST k{1..8}", "EXPIRE k{1..8} 50", "DEL k{1..8}", "DEL t{1..60}", "RENAME k1 k2"),
                Combinations.of("SELECT 0", "SELECT 1", "SELECT 1", "SWAPDB 0 1", "MOVE k{1..4} 1", "FLUSHDB", LOAD),
                Combinations.of("HSETEX k1 EX 9 FIELDS 1 f x", "RPUSH list {1..60}", "LTRIM list 0 0", "SETRANGE k2 900 x",
                        "-- 2000 ms pass --", ScenarioServer.REHASH)));
    }
}
