package readis.storage;

import readis.seed.Seed;

/// The commands of all data types, composed as in the server.
public final class StorageFixture implements Fixture {

    @Override
    public Rows rows(Keyspace keyspace, HandClock clock) {
        Storage storage = new Storage(keyspace, clock, Seed.random(), () -> Rooms.LONGEST_STRING, () -> { });
        return new Rows(storage.commands(), storage.directives());
    }

    @Override
    public boolean isComplete() {
        return true;
    }
}
