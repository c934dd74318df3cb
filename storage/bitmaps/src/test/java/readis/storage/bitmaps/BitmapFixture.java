package readis.storage.bitmaps;

import java.util.List;
import readis.storage.Fixture;
import readis.storage.HandClock;
import readis.storage.Keyspace;
import readis.storage.Rooms;
import readis.storage.strings.StringFixture;

/// The bitmap commands, on top of the generic and string commands.
public final class BitmapFixture implements Fixture {

    @Override
    public Rows rows(Keyspace keyspace, HandClock clock) {
        return new StringFixture().rows(keyspace, clock)
                .and(BitmapRoom.rows(keyspace, () -> Rooms.LONGEST_STRING), List.of());
    }
}
