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

/// The keys to which clients of a writable replica gave a TTL. The master will send no DEL for them, so the replica expires
/// them itself (Redis: `slaveKeysWithExpire`).
///
/// Owned by the command thread.
final class WritableReplicaKeys implements KeyspaceListener {

    private static final int MAX_PER_CYCLE = 1000;
    private static final Set<String> MAY_SET_TTL = Set.of("expire", "restore", "rename_to", "move_to", "copy_to");

    private final BooleanSupplier isWrittenHere;
    private final SequencedSet<Place> places = new LinkedHashSet<>();

    /// @param isWrittenHere whether the running command comes from a client of a replica
    WritableReplicaKeys(BooleanSupplier isWrittenHere) {
        this.isWrittenHere = isWrittenHere;
    }

    @Override
    public boolean listens() {
        return isWrittenHere.getAsBoolean() || !places.isEmpty();
    }

    /// Once the master sets a key's TTL, it is responsible for expiring it.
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

    /// Whatever fills the database next, such as a snapshot, belongs to the master.
    @Override
    public void onFlush(int database) {
        places.removeIf(place -> place.database() == database);
    }

    @Override
    public void onSwap(int one, int other) {
        onFlush(one);
        onFlush(other);
    }

    /// On promotion: a master expires all keys itself.
    void forgetAll() {
        places.clear();
    }

    int count() {
        return places.size();
    }

    /// Checks a batch of keys: deletes the expired ones, and stops tracking those without a TTL.
    void expire(List<Database> databases) {
        for (int left = Math.min(places.size(), MAX_PER_CYCLE); left > 0; left--) {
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
