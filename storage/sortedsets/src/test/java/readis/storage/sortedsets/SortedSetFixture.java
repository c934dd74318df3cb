package readis.storage.sortedsets;

import readis.seed.Seed;
import readis.storage.Fixture;
import readis.storage.HandClock;
import readis.storage.Keyspace;
import readis.storage.sets.SetRoom;
import readis.storage.strings.StringFixture;

/// The set and sorted set commands, on top of the generic and string commands.
public final class SortedSetFixture implements Fixture {

    @Override
    public Rows rows(Keyspace keyspace, HandClock clock) {
        SetRoom sets = new SetRoom(keyspace, Seed.random());
        SortedSetRoom sortedSets = new SortedSetRoom(keyspace, clock, Seed.random());
        return new StringFixture().rows(keyspace, clock)
                .and(sortedSets.rows(), sortedSets.directives())
                .and(sets.rows(), sets.directives());
    }
}
