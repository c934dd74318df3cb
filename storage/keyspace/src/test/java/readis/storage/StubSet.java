package readis.storage;

import java.util.Optional;
import readis.protocol.Bytes;

/// A mutable value for the tests of the keyspace: the set {0, ..., size - 1} in a hash table. It stands for a collection,
/// which changes in place, rehashes, and may have an element with a TTL.
public final class StubSet extends Value implements Elastic {

    private final Dict<Boolean> members = new Dict<>(new SipHash(1, 2));
    private long elementExpiresAt = NEVER;
    private long settled;

    public StubSet(int size) {
        grow(size);
    }

    int size() {
        return members.size();
    }

    void grow(int count) {
        for (int i = 0; i < count; i++) {
            members.put(Bytes.of(size()), true);
        }
    }

    void shrink(int count) {
        for (int i = 0; i < count; i++) {
            members.remove(Bytes.of(size() - 1));
        }
    }

    void expireElementAt(long time) {
        elementExpiresAt = time;
    }

    @Override
    public long earliestDeadline() {
        return elementExpiresAt;
    }

    @Override
    public String type() {
        return "set";
    }

    @Override
    public String encoding() {
        return "hashtable";
    }

    @Override
    public Value copy() {
        StubSet copy = new StubSet(size());
        copy.elementExpiresAt = elementExpiresAt;
        return copy;
    }

    @Override
    public long weight() {
        return members.weight();
    }

    @Override
    public void addTo(Fingerprint fingerprint) {
        fingerprint.mix(2).mix(size());
    }

    @Override
    public Optional<Dict<?>> table() {
        return Optional.of(members);
    }

    @Override
    public long settled() {
        return settled;
    }

    @Override
    public void settle(long bytes) {
        settled = bytes;
    }
}
