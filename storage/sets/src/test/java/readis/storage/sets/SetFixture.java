package readis.storage.sets;

import readis.seed.Seed;
import readis.storage.Fixture;
import readis.storage.HandClock;
import readis.storage.Keyspace;
import readis.storage.strings.StringFixture;

/// The set commands, on top of the generic and string commands.
public final class SetFixture implements Fixture {

    @Override
    public Rows rows(Keyspace keyspace, HandClock clock) {
        SetRoom sets = new SetRoom(keyspace, Seed.random());
        return new StringFixture().rows(keyspace, clock).and(sets.rows(), sets.directives());
    }
}
