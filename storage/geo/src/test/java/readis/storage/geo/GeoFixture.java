package readis.storage.geo;

import java.util.List;
import readis.seed.Seed;
import readis.storage.Fixture;
import readis.storage.HandClock;
import readis.storage.Keyspace;
import readis.storage.sortedsets.SortedSetRoom;
import readis.storage.strings.StringFixture;

/// The sorted set and geospatial commands, on top of the generic and string commands.
public final class GeoFixture implements Fixture {

    @Override
    public Rows rows(Keyspace keyspace, HandClock clock) {
        SortedSetRoom sortedSets = new SortedSetRoom(keyspace, clock, Seed.random());
        return new StringFixture().rows(keyspace, clock)
                .and(sortedSets.rows(), sortedSets.directives())
                .and(GeoRoom.rows(keyspace, sortedSets.encodings(), sortedSets.zadd()), List.of());
    }
}
