package readis.replication;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import readis.storage.Database;
import readis.storage.KeyspaceEvent;
import readis.storage.KeyspaceListener;
import readis.storage.Place;

/// The keys that clients of a writable replica let expire: no master says when they are gone, since it has never heard of
/// them (Redis: `slaveKeysWithExpire`).
///
/// Owned by the command thread.
final class WritableReplicaKeys implements KeyspaceListener {

    private static final int MOST_AT_ONCE = 1000;
    private static final Set<String> MAY_SET_TTL = Set.of("expire", "restore", "rename_to", "move_to", "copy_to");

    private final BooleanSupplier isWrittenHere;
    private final SequencedSet<Place> places = new LinkedHashSet<>();

    /// @param isWrittenHere whether what happens now comes from a client of a replica
    WritableReplicaKeys(BooleanSupplier isWrittenHere) {
        this.isWrittenHere = isWrittenHere;
    }

    @Override
    public boolean listens() {
        return isWrittenHere.getAsBoolean() || !places.isEmpty();
    }

    /// A key that the master writes over is the master's from then on.
    @Override
    public void on(KeyspaceEvent event) {
        if (!MAY_SET_TTL.contains(event.name())) {
            return;
        }
        if (isWrittenHere.getAsBoolean()) {
            places.add(event.place());
        } else {
            places.remove(event.place());
        }
    }

    /// What comes into the database next, such as a snapshot, is the master's.
    @Override
    public void onFlush(int database) {
        places.removeIf(place -> place.database() == database);
    }

    @Override
    public void onSwap(int one, int other) {
        onFlush(one);
        onFlush(other);
    }

    /// This server is a master, which deletes all keys that expire.
    void forgetAll() {
        places.clear();
    }

    int count() {
        return places.size();
    }

    /// Deletes some of those that have expired, and forgets those that will not any more.
    void expire(List<Database> databases) {
        for (int left = Math.min(places.size(), MOST_AT_ONCE); left > 0; left--) {
            Place place = places.removeFirst();
            Database database = databases.get(place.database());
            if (database.isDead(place.key())) {
                database.expire(place.key());
            } else if (database.deadline(place.key()).isPresent()) {
                places.add(place);
            }
        }
    }
}
