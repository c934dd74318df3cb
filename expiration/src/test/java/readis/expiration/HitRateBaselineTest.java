package readis.expiration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.expiration.CacheTrial.Requests;
import readis.seed.Seed;

/// Prints the hit rate of each `allkeys` policy, including one that you add. See docs/course/projects.md.
@Tag("ci")
class HitRateBaselineTest {

    private static final int REQUESTS = 100_000;
    private static final int REQUESTS_BETWEEN_SCANS = 10_000;
    /// How many of the workload's 10,000 keys fit into the cache.
    private static final List<Integer> CAPACITIES = List.of(300, 1000, 3000);
    /// The default of `maxmemory-samples`.
    private static final int SAMPLES = 5;

    private final long seed = Seed.random().nextLong();

    @Test
    void frequencyBeatsRandomEviction() {
        Requests zipf = Requests.byPowerLaw(REQUESTS, new SplittableRandom(seed));
        for (int capacity : CAPACITIES) {
            compare("Zipf", zipf, capacity);
            compare("Zipf with scans", zipf.withScans(REQUESTS_BETWEEN_SCANS), capacity);
        }
    }

    private void compare(String workload, Requests requests, int capacity) {
        Map<String, Double> hitRates = new LinkedHashMap<>();
        hitRates.put("exact LRU", CacheTrial.exact(requests, capacity));
        for (EvictionPolicy policy : EvictionPolicy.values()) {
            if (policy.word().startsWith("allkeys-")) {
                hitRates.put(policy.word(), CacheTrial.readis(requests, capacity, policy, SAMPLES, seed));
            }
        }
        System.out.printf("Hit rates: %s, room for %s keys%n", workload, capacity);
        hitRates.forEach((policy, rate) -> System.out.printf(Locale.ROOT, "    %5.1f%%  %s%n", rate, policy));
        assertThat(hitRates.get("allkeys-lfu")).isGreaterThan(hitRates.get("allkeys-random"));
    }
}
