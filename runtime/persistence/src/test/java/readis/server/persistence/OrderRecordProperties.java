package readis.server.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import readis.persistence.aof.AofExtent;
import readis.server.persistence.OrderRecord.Order;

/// What a stored record proves about a snapshot and an AOF.
class OrderRecordProperties {

    @Provide
    Arbitrary<OrderRecord> records() {
        return Combinators.combine(Arbitraries.of(Order.class), Arbitraries.of(1L, 20L), Arbitraries.of(0L, 5_000_000_000L),
                Arbitraries.of("none", "5f3a09c1")).as(OrderRecord::new);
    }

    @Property
    void onlyTheWholeTextIsARecord(@ForAll("records") OrderRecord stored) {
        String text = stored.text();

        assertThat(OrderRecord.parse(text)).contains(stored);
        for (int length = 0; length < text.length(); length++) {
            assertThat(OrderRecord.parse(text.substring(0, length))).as("the first %s characters", length).isEmpty();
        }
    }

    @Property
    void aRecordProvesNothingOnceAFileIsReplaced(@ForAll("records") OrderRecord stored,
            @ForAll @IntRange(max = 1) int growth) {
        long bytes = stored.bytes() + growth;

        assertThat(stored.orderOf(new AofExtent(stored.base() + 1, bytes), stored.snapshot()))
                .as("with another base").isEqualTo(Order.NEITHER);
        assertThat(stored.orderOf(new AofExtent(stored.base(), bytes), "other"))
                .as("with another snapshot").isEqualTo(Order.NEITHER);
    }

    @Property
    void theAofIsNewerIfItWasOrIfItHasLoggedSince(@ForAll("records") OrderRecord stored,
            @ForAll @IntRange(min = -1, max = 1) int growth) {
        boolean expected = stored.order() == Order.AOF_NEWER || (stored.order() == Order.LOGGING && growth > 0);

        assertThat(orderAfter(stored, growth) == Order.AOF_NEWER).as("whether the AOF is newer").isEqualTo(expected);
    }

    @Property
    void theSnapshotStaysNewerUntilTheAofGrows(@ForAll("records") OrderRecord stored,
            @ForAll @IntRange(min = -1, max = 1) int growth) {
        boolean expected = stored.order() == Order.SNAPSHOT_NEWER && growth <= 0;

        assertThat(orderAfter(stored, growth) == Order.SNAPSHOT_NEWER).as("whether the snapshot is newer")
                .isEqualTo(expected);
    }

    @Property
    void anAofContinuesTheSnapshotExactlyIfAWriteMakesItNewer(@ForAll("records") OrderRecord stored) {
        assertThat(stored.isContinuedByAof()).isEqualTo(orderAfter(stored, 1) == Order.AOF_NEWER);
    }

    private static Order orderAfter(OrderRecord stored, int growth) {
        return stored.orderOf(new AofExtent(stored.base(), stored.bytes() + growth), stored.snapshot());
    }
}
