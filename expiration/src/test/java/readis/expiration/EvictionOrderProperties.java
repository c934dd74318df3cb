package readis.expiration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.storage.Combinations;
import readis.storage.KeyspaceEvent;
import readis.storage.scenarios.ScenarioServer;
import readis.storage.scenarios.Scenarios;

/// Which key is evicted first, and what OBJECT reports, against [UsageModel]. A database has at most four keys, so a
/// sample of five contains all of them.
@StatisticsReport(onFailureOnly = true)
class EvictionOrderProperties {

    /// One server repeats the scenario under each policy, so what the previous policy left in the pool must not matter.
    @Property(tries = 60)
    @Law("EXP-26")
    void keysAreEvictedInTheOrderOfTheModel(@ForAll("policies") List<String> policies,
            @ForAll("scenarios") List<String> scenario) {
        ExpirationEvents events = new ExpirationEvents();
        ScenarioServer server = events.server;
        List<String> evicted = new ArrayList<>();
        server.keyspace().listen(event -> {
            if (event.kind() == KeyspaceEvent.Kind.EVICTED) {
                evicted.add(event.database() + ":" + event.key());
            }
        });
        for (String policy : policies) {
            List.of("FLUSHALL", "SELECT 0", "CONFIG SET maxmemory 1gb", "CONFIG SET maxmemory-policy " + policy,
                    "CONFIG SET lfu-log-factor 0", "CONFIG SET lfu-decay-time 1").forEach(server::run);
            UsageModel model = new UsageModel(policy, server.now());
            for (String line : scenario) {
                server.run(line);
                server.run(ScenarioServer.REHASH); // the same timer advances the LRU clock
                model.run(line);
                model.objectReplies().forEach((command, expected) -> assertThat(server.text(command))
                        .as("%s under %s, after %s", command, policy, line).isEqualTo(expected));
            }

            evicted.clear();
            server.run("CONFIG SET maxmemory 1");
            events.eviction.check(true);

            Map<String, Long> worth = model.worthOfCandidates();
            assertThat(evicted).as("evicted under %s, from %s", policy, worth)
                    .containsExactlyInAnyOrderElementsOf(worth.keySet()).map(worth::get).isSorted();
            Scenarios.cover("the order matters under " + policy, worth.values().stream().distinct().count() > 1, 30);
        }
    }

    @Provide
    Arbitrary<List<String>> policies() {
        return Arbitraries.shuffle("allkeys-lru", "volatile-lru", "allkeys-lfu", "volatile-lfu", "volatile-ttl");
    }

    /// Small integers such as 7 are otherwise shared between keys. LPOP fails on a string. No key lives to its deadline.
    @Provide
    Arbitrary<List<String>> scenarios() {
        List<String> keys = List.of("a", "b", "c", "d");
        Combinations sets = Combinations.of("SET").thenOneOf(keys).thenOneOf("x", "7").thenOneOf("", "EX 9000", "EX 9100");
        Combinations uses = Combinations.of("GET", "GET", "TOUCH", "LPOP", "EXISTS", "TTL").thenOneOf(keys);
        return Scenarios.of(List.of(), 30, List.of(sets, sets, uses, uses, Combinations.of("SELECT 0", "SELECT 1"),
                Combinations.of("-- 500 ms pass --", "-- 30000 ms pass --", "-- 150000 ms pass --"),
                Combinations.of("CONFIG SET lfu-decay-time 0", "CONFIG SET lfu-decay-time 1", "CONFIG SET lfu-decay-time 2",
                        "CONFIG SET lfu-log-factor 0", "CONFIG SET lfu-log-factor " + Integer.MAX_VALUE)));
    }
}
