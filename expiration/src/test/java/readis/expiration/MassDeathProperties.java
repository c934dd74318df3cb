package readis.expiration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.LongSupplier;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.statistics.Statistics;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.storage.Database;
import readis.storage.HandClock;
import readis.storage.Keyspace;
import readis.storage.KeyspaceEvent;
import readis.storage.SipHash;
import readis.storage.strings.StringValue;

/// A million keys die in the same millisecond: how long does the search for them keep everybody else waiting?
///
/// The time here is a stopwatch that moves when a key is buried, by what a burial costs; it does not depend on the machine.
class MassDeathProperties {

    private static final int MILLION = 1_000_000;
    private static final long NANOS_A_TICK = 100_000_000;
    /// A sample ends with a whole bucket. Where a table shrinks behind the walk, all who are left stand in few buckets.
    private static final int LARGEST_SAMPLE = 1000;
    private static final int FEW = 1000;

    /// What a burial costs (ns), the setting `active-expire-effort`, and how many keys among a million stay alive.
    record Disaster(long cost, int effort, int survivors) {
        long budget() {
            return NANOS_A_TICK * (25 + 2 * (effort - 1)) / 100;
        }
    }

    @Property(tries = 3)
    @Law("EXP-9")
    void noPauseIsLongerThanTheTimeOfACycle(@ForAll("disasters") Disaster disaster) {
        keepsItsBudget(disaster, MILLION / 10);
    }

    @Property(tries = 3)
    @Tag("ci")
    @Tag("slow")
    @Law("EXP-9")
    void theSameHoldsForAMillionKeys(@ForAll("disasters") Disaster disaster) {
        keepsItsBudget(disaster, MILLION);
    }

    private static void keepsItsBudget(Disaster disaster, int keys) {
        Site site = new Site(disaster, keys);
        long longest = site.longestPause(() -> site.nanos);
        assertThat(longest).isLessThanOrEqualTo(disaster.budget() + LARGEST_SAMPLE * disaster.cost());
        Statistics.label("longest pause, ms").collect(longest / 1_000_000);
    }

    /// A keyspace after the disaster.
    private static final class Site {
        private final HandClock clock = new HandClock();
        private final Keyspace keyspace = new Keyspace(new SipHash(1, 2), new ClockDeadlines(clock));
        private final Database database = keyspace.databases().getFirst();
        private final Disaster disaster;
        private long nanos;

        Site(Disaster disaster, int keys) {
            this.disaster = disaster;
            keyspace.listen(event -> nanos += event.kind() == KeyspaceEvent.Kind.EXPIRED ? disaster.cost() : 0);
            for (int i = 0; i < keys; i++) {
                long deadline = i < disaster.survivors() ? Long.MAX_VALUE : clock.millis() - 1;
                database.setMortal(Bytes.of(i), StringValue.of(i), deadline);
            }
        }

        /// Runs the cycles of ticks and those before sleep until hardly anybody dead is left;
        /// gives the longest of them, in ns.
        long longestPause(LongSupplier stopwatch) {
            ActiveExpiry expiry = new ActiveExpiry(keyspace, clock::millis, stopwatch, () -> 10);
            expiry.effort().set(String.valueOf(disaster.effort()));
            long longest = 0;
            while (database.size() > FEW + disaster.survivors()) {
                longest = Math.max(longest, duration(expiry::slow));
                nanos += NANOS_A_TICK;
                longest = Math.max(longest, duration(expiry::fast));
            }
            return longest;
        }

        private long duration(Runnable cycle) {
            long before = nanos;
            cycle.run();
            return nanos - before;
        }
    }

    @Provide
    static Arbitrary<Disaster> disasters() {
        return Combinators.combine(Arbitraries.longs().between(500, 5_000), Arbitraries.integers().between(1, 10),
                Arbitraries.of(0, 1, 1000)).as(Disaster::new);
    }
}
