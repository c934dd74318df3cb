package readis.tagging;

import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import readis.protocol.Bytes;
import readis.storage.Contents;
import readis.storage.Database;
import readis.storage.Keyspace;
import readis.storage.KeyspaceEvent;
import readis.storage.KeyspaceListener;
import readis.storage.Place;

/// The tags of all databases, kept in sync with their keys by observing the keyspace (law TAG-1).
///
/// A tag belongs to the key, not the value: overwriting keeps it and deletion removes it. So INVALIDATE still finds a
/// cached page that a client unaware of tags has overwritten.
///
/// Each index is attached to its database's [Contents], so it follows FLUSHDB and SWAPDB, and stays visible to an earlier
/// snapshot.
final class TaggedKeys implements KeyspaceListener {

    private final Keyspace keyspace;
    private final Map<Contents, TagIndex> indexes = new WeakHashMap<>();
    private List<TagIndex> inUse = List.of();
    private boolean isChanged;
    /// True while an invalidation deletes keys, because it updates the index itself.
    private boolean isPaused;

    TaggedKeys(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    /// The tags in the database with this number.
    TagIndex in(int database) {
        return in(keyspace.databases().get(database).contents());
    }

    /// The tags of the keys in `contents`.
    TagIndex in(Contents contents) {
        return indexes.computeIfAbsent(contents, _ -> {
            isChanged = true;
            return new TagIndex(keyspace.hashing());
        });
    }

    /// The indexes of the current databases, excluding those held only by a snapshot.
    List<TagIndex> all() {
        if (isChanged) {
            inUse = keyspace.databases().stream().map(Database::contents).filter(indexes::containsKey).map(indexes::get)
                    .toList();
            isChanged = false;
        }
        return inUse;
    }

    long memoryUsage() {
        long bytes = 0;
        for (TagIndex index : all()) {
            bytes += index.memoryUsage();
        }
        return bytes;
    }

    /// Runs `deletion`, which updates the index itself, without handling a redundant event per key.
    void deleteUnobserved(Runnable deletion) {
        isPaused = true;
        try {
            deletion.run();
        } finally {
            isPaused = false;
        }
    }

    /// Without tags no event matters.
    @Override
    public boolean listens() {
        if (isPaused) {
            return false;
        }
        for (TagIndex index : all()) {
            if (index.keyCount() > 0) {
                return true;
            }
        }
        return false;
    }

    /// New and deleted keys have no tags.
    @Override
    public void on(KeyspaceEvent event) {
        if (isPaused) {
            return;
        }
        TagIndex index = in(event.database());
        Bytes key = event.key();
        if (!index.tags(key).isEmpty() && (event.kind() == KeyspaceEvent.Kind.NEW || !isThere(event))) {
            index.clear(key);
        }
    }

    private boolean isThere(KeyspaceEvent event) {
        return keyspace.databases().get(event.database()).contents().value(event.key()).isPresent();
    }

    @Override
    public void onFlush(int database) {
        isChanged = true;
    }

    @Override
    public void onCopy(Place from, Place to) {
        List<Bytes> tags = List.copyOf(in(from.database()).tags(from.key()));
        tags.forEach(tag -> in(to.database()).add(to.key(), tag));
    }
}
