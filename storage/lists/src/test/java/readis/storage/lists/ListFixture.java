package readis.storage.lists;

import readis.storage.Fixture;
import readis.storage.HandClock;
import readis.storage.Keyspace;
import readis.storage.strings.StringFixture;

/// The list commands, on top of the generic and string commands.
public final class ListFixture implements Fixture {

    @Override
    public Rows rows(Keyspace keyspace, HandClock clock) {
        ListRoom lists = new ListRoom(keyspace, clock);
        return new StringFixture().rows(keyspace, clock).and(lists.rows(), lists.directives());
    }
}
