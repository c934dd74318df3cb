package readis.tagging;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import readis.protocol.Bytes;
import readis.storage.Dict;
import readis.storage.SipHash;

/// A bidirectional index between the keys and tags of one database.
///
///     tags of a key:   page:1 -> {products, start}     page:2 -> {products}
///     keys of a tag:   products -> {page:1, page:2}    start  -> {page:1}
///
/// Empty entries are removed, so untagged keys cost nothing (law TAG-3). Most keys have a single tag and share one set per
/// tag. Clients choose keys and tags, so both are stored in a [Dict], which resists hash flooding and provides the cursor
/// for TAGKEYS.
final class TagIndex {

    /// The estimated bytes per key-tag pair and per tag.
    private static final int BEARER = 64;
    private static final int TAG = 256;

    private final SipHash hashing;
    /// Maps a key to its tags.
    private final Dict<Set<Bytes>> tags;
    /// Maps a tag to its keys, its *bearers*.
    private final Dict<Bearers> keys;
    /// The number of key-tag pairs, for the estimate of memory.
    private long pairs;

    TagIndex(SipHash hashing) {
        this.hashing = hashing;
        tags = new Dict<>(hashing);
        keys = new Dict<>(hashing);
    }

    /// How many bytes it takes.
    long memoryUsage() {
        return keys.isEmpty() ? 0 : tags.weight() + keys.weight() + pairs * BEARER + (long) keys.size() * TAG;
    }

    /// The number of tagged keys.
    int keyCount() {
        return tags.size();
    }

    /// How many tags there are.
    int tagCount() {
        return keys.size();
    }

    /// The tags of `key`, in their order.
    Set<Bytes> tags(Bytes key) {
        return tags.find(key).map(Collections::unmodifiableSet).orElse(Set.of());
    }

    /// The number of keys with `tag`.
    int count(Bytes tag) {
        return keys.find(tag).map(Bearers::size).orElse(0);
    }

    /// A copy of the keys with `tag`.
    List<Bytes> keys(Bytes tag) {
        return keys.find(tag).map(Bearers::all).orElse(List.of());
    }

    /// One step of a scan over the keys with `tag`: see [Dict#scan].
    long scan(Bytes tag, long cursor, Consumer<Bytes> visitor) {
        return keys.find(tag).map(bearers -> bearers.scan(cursor, visitor)).orElse(0L);
    }

    /// One step of a scan over the tags.
    long scanTags(long cursor, Consumer<Bearers> visitor) {
        return keys.scan(cursor, (_, bearers) -> visitor.accept(bearers));
    }

    /// Adds `tag` to `key`. Returns false if the key already has it.
    boolean add(Bytes key, Bytes tag) {
        Set<Bytes> current = tags(key);
        if (current.contains(tag)) {
            return false;
        }
        Bearers bearers = keys.find(tag).orElseGet(() -> added(tag));
        if (current.isEmpty()) {
            tags.put(key, bearers.tagAlone());
        } else if (current.size() == 1) {
            tags.put(key, new TreeSet<>(List.of(current.iterator().next(), bearers.tag())));
        } else {
            tags.find(key).orElseThrow().add(bearers.tag());
        }
        bearers.add(tags.own(key));
        pairs++;
        return true;
    }

    private Bearers added(Bytes tag) {
        Bearers bearers = new Bearers(tag, hashing);
        keys.put(tag, bearers);
        return bearers;
    }

    /// Removes `tag` from `key`. Returns false if the key does not have it.
    boolean remove(Bytes key, Bytes tag) {
        Set<Bytes> current = tags.find(key).orElse(Set.of());
        if (!current.contains(tag)) {
            return false;
        }
        if (current.size() == 1) {
            tags.remove(key);
        } else {
            current.remove(tag);
        }
        removeKey(tag, key);
        return true;
    }

    /// Removes all tags from `key`.
    void clear(Bytes key) {
        tags.remove(key).ifPresent(current -> current.forEach(tag -> removeKey(tag, key)));
    }

    /// Calls `deletion` for each key with `tag`, and removes those that it reports as deleted. If all are, the tag is
    /// dropped in one step, which makes INVALIDATE fast.
    void deleteAll(Bytes tag, Predicate<Bytes> deletion) {
        List<Bytes> bearers = keys(tag);
        Set<Bytes> alone = keys.find(tag).map(Bearers::tagAlone).orElse(Set.of());
        List<Bytes> gone = new ArrayList<>(bearers.size());
        for (Bytes key : bearers) {
            if (deletion.test(key)) {
                gone.add(key);
                Set<Bytes> current = tags.remove(key).orElse(alone);
                if (current != alone) {
                    current.stream().filter(other -> !other.equals(tag)).forEach(other -> removeKey(other, key));
                }
            }
        }
        if (gone.size() == bearers.size()) {
            keys.remove(tag);
            pairs -= gone.size();
        } else {
            gone.forEach(key -> removeKey(tag, key));
        }
    }

    private void removeKey(Bytes tag, Bytes key) {
        Bearers bearers = keys.find(tag).orElseThrow();
        bearers.remove(key);
        pairs--;
        if (bearers.size() == 0) {
            keys.remove(tag);
        }
    }
}
