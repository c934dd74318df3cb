package readis.storage;

import java.util.ArrayDeque;
import java.util.Deque;

/// Tracks the databases that were used recently or are rehashing. Idle ones need no maintenance and their size is cached,
/// so with 100,000 databases only the active ones cost time.
///
/// Redis visits a fixed number of databases per tick, used or not (`databasesCron`).
///
/// Owned by the command thread.
final class ContentsInUse {

    private static final int MAX_PER_TICK = 16;
    private static final int BUCKETS_PER_TICK = 4096;

    private final Deque<Contents> inUse = new ArrayDeque<>();
    private long weightAtRest;

    /// Registers `contents` as idle, and returns it.
    Contents add(Contents contents) {
        weightAtRest += contents.weight();
        return contents;
    }

    /// Unregisters `contents` permanently.
    void remove(Contents contents) {
        if (contents.isAtRest()) {
            weightAtRest -= contents.weight();
        } else {
            inUse.remove(contents);
        }
    }

    /// `contents` are about to change.
    void use(Contents contents) {
        if (contents.isAtRest()) {
            weightAtRest -= contents.weight();
            contents.rest(false);
            inUse.add(contents);
        }
    }

    /// The number of active databases.
    int size() {
        return inUse.size();
    }

    /// How many bytes all contents take in the Java heap.
    long weight() {
        long weight = weightAtRest;
        for (Contents contents : inUse) {
            weight += contents.weight();
        }
        return weight;
    }

    /// Continues incremental rehashing, so that it finishes even without accesses.
    void tick() {
        for (int left = Math.min(MAX_PER_TICK, inUse.size()); left > 0; left--) {
            Contents contents = inUse.removeFirst();
            if (contents.rehash(BUCKETS_PER_TICK)) {
                inUse.add(contents);
            } else {
                contents.rest(true);
                weightAtRest += contents.weight();
            }
        }
    }
}
