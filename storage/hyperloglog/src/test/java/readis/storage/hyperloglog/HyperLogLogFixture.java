package readis.storage.hyperloglog;

import java.util.List;
import readis.seed.Seed;
import readis.storage.Fixture;
import readis.storage.HandClock;
import readis.storage.Keyspace;
import readis.storage.strings.StringFixture;

/// The HyperLogLog commands, on top of the generic and string commands.
public final class HyperLogLogFixture implements Fixture {

    @Override
    public Rows rows(Keyspace keyspace, HandClock clock) {
        HyperLogLogRoom counters = new HyperLogLogRoom(keyspace, Seed.random());
        return new StringFixture().rows(keyspace, clock).and(counters.rows(), List.of(counters.sparseLimit()));
    }
}
