package readis.storage;

import java.util.ArrayDeque;
import java.util.Deque;

/// The contents of those databases that have been used lately, or whose tables are still changing their size. All others are
/// at rest: nobody looks after them, and their weight is known. So a hundred thousand databases cost no more than those that
/// are used.
///
/// Redis looks after so many databases at each tick, whether they are used or not (`databasesCron`).
///
/// Owned by the command thread.
final class ContentsInUse {

    private static final int MOST_A_TICK = 16;
    private static final int BUCKETS_A_TICK = 4096;

    private final Deque<Contents> inUse = new ArrayDeque<>();
    private long weightAtRest;

    /// `contents`, which it returns, are there from now on, and at rest.
    Contents add(Contents contents) {
        weightAtRest += contents.weight();
        return contents;
    }

    /// `contents` are gone for good.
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

    /// How many have to be looked after.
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

    /// Goes on with tables that are changing their size, so that they finish even when nobody touches them.
    void tick() {
        for (int left = Math.min(MOST_A_TICK, inUse.size()); left > 0; left--) {
            Contents contents = inUse.removeFirst();
            if (contents.rehash(BUCKETS_A_TICK)) {
                inUse.add(contents);
            } else {
                contents.rest(true);
                weightAtRest += contents.weight();
            }
        }
    }
}
