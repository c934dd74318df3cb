package readis.storage.streams;

import java.util.Optional;
import readis.protocol.Bytes;
import readis.storage.Fixture;
import readis.storage.HandClock;
import readis.storage.Keyspace;
import readis.storage.Value;
import readis.storage.strings.StringFixture;

/// The stream commands, on top of the generic and string commands.
public final class StreamFixture implements Fixture {

    @Override
    public Rows rows(Keyspace keyspace, HandClock clock) {
        NodeLimits limits = new NodeLimits();
        return new StringFixture().rows(keyspace, clock).and(StreamRoom.rows(keyspace, clock, limits), limits.directives());
    }

    @Override
    public Optional<Bytes> content(Value value) {
        return StreamContent.of(value).map(Bytes::of);
    }
}
