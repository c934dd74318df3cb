package readis.storage.strings;

import java.util.List;
import java.util.Optional;
import readis.protocol.Bytes;
import readis.seed.Seed;
import readis.storage.Fixture;
import readis.storage.GenericCommands;
import readis.storage.HandClock;
import readis.storage.Keyspace;
import readis.storage.Rooms;
import readis.storage.Value;

/// The generic and string commands.
public final class StringFixture implements Fixture {

    @Override
    public Rows rows(Keyspace keyspace, HandClock clock) {
        keyspace.accessClock().set(clock.millis());
        return new Rows(GenericCommands.rows(keyspace, Seed.random(), () -> { }), List.of())
                .and(StringRoom.rows(keyspace, clock, () -> Rooms.LONGEST_STRING), List.of());
    }

    @Override
    public Optional<Bytes> content(Value value) {
        return value instanceof StringValue string ? Optional.of(string.bytes()) : Optional.empty();
    }
}
