package readis.storage.hashes;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import readis.protocol.Bytes;
import readis.seed.Seed;
import readis.storage.Fixture;
import readis.storage.HandClock;
import readis.storage.Keyspace;
import readis.storage.Value;
import readis.storage.strings.StringFixture;

/// The hash commands, on top of the generic and string commands.
public final class HashFixture implements Fixture {

    @Override
    public Rows rows(Keyspace keyspace, HandClock clock) {
        HashRoom hashes = new HashRoom(keyspace, clock, Seed.random());
        return new StringFixture().rows(keyspace, clock).and(hashes.rows(), hashes.directives());
    }

    @Override
    public Optional<Bytes> content(Value value) {
        if (!(value instanceof HashValue hash)) {
            return Optional.empty();
        }
        Map<String, String> fields = new TreeMap<>();
        hash.forEachStored((name, held, deadline) -> fields.put(
                name.toString(), held + (deadline == Value.NEVER ? "" : " until " + deadline)));
        return Optional.of(Bytes.of(fields.toString()));
    }
}
