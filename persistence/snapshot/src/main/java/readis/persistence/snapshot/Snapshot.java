package readis.persistence.snapshot;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import readis.persistence.Sink;
import readis.persistence.SnapshotFormat;
import readis.persistence.SnapshotFormat.Pieces;
import readis.protocol.Bytes;
import readis.storage.ChangeGuard;
import readis.storage.Contents;
import readis.storage.Database;
import readis.storage.Keyspace;
import readis.storage.Value;
import readis.storage.lists.ListValue;
import readis.storage.streams.StreamValue;
import readis.storage.strings.RawString;
import readis.storage.strings.StringValue;

/// The keyspace of one moment, written down while it changes.
///
/// Redis forks: the child has a frozen copy of the memory, page by page, as the parent changes it. A JVM cannot fork. But a
/// frozen copy is not needed: it is enough that each entry is written before it changes. So the snapshot walks through all
/// buckets, a few at a time, and before a key changes which the walk has not reached, that key is written early (the idea is
/// Dragonfly's):
///
///     buckets   | a b | c |  -  | d e |  f  | g |
///                           ^ cursor        ^ SET f 2: first the old f is written, and noted as early
///     file        a b c f
///     early       { f }                       when the walk comes to f, it passes over it
///
/// A key that comes into being ahead of the cursor is noted as early, too, and nothing is written of it.
/// What is kept beside the data is one name for each key that has changed ahead of the walk (law PER-41), and its old entry
/// until that has been taken.
///
/// Writing early ignores back-pressure and makes a client wait. So a large value whose copy shares its memory is *captured*
/// instead: the copy waits in a queue and is written piece by piece. Sets, hashes and sorted sets have no such copy:
/// a caller that can wait [announces][#prepareChange] its change, and the value is written next, in pieces.
///
/// Owned by the command thread.
public final class Snapshot implements ChangeGuard {

    /// The contents of one database, and those of their keys ahead of the walk that are dealt with.
    private record Part(int database, Contents contents, Set<Bytes> early) {
    }

    /// A key whose bucket the walk has reached.
    private record Reached(Part part, Bytes key) {
    }

    /// A captured entry, and the memory usage of its value.
    private record Waiting(SnapshotFormat.Captured entry, long weight) {
    }

    /// Smaller values take less memory encoded than captured.
    private static final int SMALLEST_CAPTURED = 1024;
    /// A stream's copy shares its entries, but not the pending entries of its groups.
    private static final int MOST_PENDING_COPIED = 10_000;
    /// A value of this memory usage takes up to a millisecond to encode.
    private static final int SMALLEST_AWAITED = 128 * 1024;
    /// Up to this memory usage a copy stops all clients only briefly, while the writer might wait for seconds.
    private static final int LARGEST_QUICK_COPY = 2 * 1024 * 1024;

    private final SnapshotFormat format;
    private final List<Part> parts;
    private final Map<Contents, Part> byContents = new HashMap<>();
    private final Deque<Reached> reached = new ArrayDeque<>();
    private final Deque<Waiting> captured = new ArrayDeque<>();
    private final Deque<Reached> awaited = new ArrayDeque<>();
    private final Sink sink = new Sink();
    private int current;
    private long cursor;
    /// The key whose live value `pieces` reads; empty when they read a copy.
    private Optional<Reached> unfinished = Optional.empty();
    private long unfinishedWeight;
    private Pieces pieces = Pieces.NONE;
    /// Whether a value has been copied since the last step. Copies alternate with steps, or their pauses would add up.
    private boolean hasJustCopied;
    private boolean over;
    private final long keys;
    private long done;

    /// Begins a snapshot of `keyspace` as it is now.
    /// From now on it must [hear][Keyspace#guardBy] of changes, until it is over.
    public Snapshot(Keyspace keyspace, SnapshotFormat format) {
        this.format = format;
        parts = keyspace.databases().stream().filter(database -> database.size() > 0).map(Snapshot::part).toList();
        parts.forEach(part -> byContents.put(part.contents(), part));
        keys = keyspace.databases().stream().mapToLong(Database::size).sum();
        format.begin(sink);
    }

    private static Part part(Database database) {
        return new Part(database.index(), database.contents(), new HashSet<>());
    }

    /// Whether all is written.
    public boolean isOver() {
        return over;
    }

    /// How many keys there were when it began.
    long keys() {
        return keys;
    }

    /// How many of them are written, or begun.
    long done() {
        return done;
    }

    /// How many keys are noted because they have changed ahead of the walk.
    int earlyKeys() {
        return parts.stream().mapToInt(part -> part.early().size()).sum();
    }

    /// How many bytes have been written and not been [taken][#take].
    int written() {
        return sink.size();
    }

    /// Takes what has been written since the last time.
    public Sink take() {
        return take(Long.MAX_VALUE);
    }

    /// Takes at most `limit` of those bytes.
    Sink take(long limit) {
        Sink taken = new Sink();
        sink.moveTo(taken, limit);
        return taken;
    }

    /// Releases the unwritten data of a snapshot that has failed, without allocating.
    void abandon() {
        over = true;
        sink.clear();
        captured.clear();
        pieces = Pieces.NONE;
    }

    /// Goes on by one entry, a piece of a large one, or a bucket with nothing in it.
    public void step() {
        hasJustCopied = false;
        if (!pieces.isOver()) {
            pieces.next(sink);
        } else if (!awaited.isEmpty()) {
            begin(awaited.removeFirst());
        } else if (!captured.isEmpty()) {
            Waiting next = captured.removeFirst();
            unfinished = Optional.empty();
            unfinishedWeight = next.weight();
            pieces = next.entry().begin(sink);
        } else if (!reached.isEmpty()) {
            begin(reached.removeFirst());
        } else if (current < parts.size()) {
            walkOn();
        } else if (!over) {
            format.end(sink);
            over = true;
        }
    }

    private void walkOn() {
        Part part = parts.get(current);
        long next = part.contents().scan(cursor, (key, _) -> {
            if (!part.contents().isPassed(key, cursor) && !part.early().remove(key)) {
                reached.add(new Reached(part, key));
            }
        });
        cursor = next;
        if (cursor == 0) {
            part.early().clear();
            current++;
        }
    }

    /// Captures the entry or begins to write it. Entries cannot interleave: while another one is unfinished, this one is
    /// copied if it is the smaller of the two, and otherwise the other one is finished first.
    private void begin(Reached entry) {
        Part part = entry.part();
        part.contents().value(entry.key()).ifPresent(value -> {
            done++;
            long deadline = part.contents().deadline(entry.key());
            long weight = value.weight();
            if (weight >= SMALLEST_CAPTURED && hasCheapCopy(value) || !pieces.isOver() && weight < unfinishedWeight) {
                captured.add(new Waiting(format.capture(part.database(), entry.key(), value, deadline), weight));
                hasJustCopied |= isSlowToSave(value);
            } else {
                pieces.finish(sink);
                unfinished = Optional.of(entry);
                unfinishedWeight = weight;
                pieces = format.entry(part.database(), entry.key(), value, deadline, sink);
            }
        });
    }

    private static boolean hasCheapCopy(Value value) {
        return switch (value) {
            case RawString _ -> false;
            case StringValue _, ListValue _ -> true;
            case StreamValue stream ->
                    stream.groups().values().stream().mapToLong(group -> group.pending().size()).sum() < MOST_PENDING_COPIED;
            default -> false;
        };
    }

    @Override
    public void beforeChange(Contents contents, Bytes key) {
        Part part = byContents.get(contents);
        if (part == null || over) {
            return;
        }
        Reached entry = new Reached(part, key);
        if (takeOutOfScan(entry) || awaited.remove(entry)) {
            begin(entry);
        }
        if (unfinished.equals(Optional.of(entry))) {
            pieces.finish(sink);
        }
    }

    /// Returns whether `key` should change now. If not, its value is queued ahead of the scan, and the caller avoids a long
    /// pause by asking again after some [steps][#step].
    ///
    /// @param spareHeap how many more bytes the snapshot may buffer
    boolean prepareChange(Contents contents, Bytes key, LongSupplier spareHeap) {
        Part part = byContents.get(contents);
        if (part == null || over || contents.value(key).filter(Snapshot::isSlowToSave).isEmpty()) {
            return true;
        }
        Reached entry = new Reached(part, key);
        if (takeOutOfScan(entry)) {
            awaited.add(entry);
        }
        if (awaited.contains(entry)) {
            long weight = contents.value(key).orElseThrow().weight();
            boolean isQuick = weight <= LARGEST_QUICK_COPY && !hasJustCopied;
            return isCheaperToCopy(weight) && (isQuick || !hasRoomToWait(weight, spareHeap));
        }
        return pieces.isOver() || !unfinished.equals(Optional.of(entry));
    }

    /// An awaited value follows the unfinished entry, which is encoded without back-pressure meanwhile. A copy of the
    /// value takes less memory once the bytes that have not been taken outweigh it.
    private boolean isCheaperToCopy(long weight) {
        return !pieces.isOver() && weight < unfinishedWeight && weight <= sink.size();
    }

    /// A large copy stops all clients, so it is avoided while both values fit into the heap, encoded.
    private boolean hasRoomToWait(long weight, LongSupplier spareHeap) {
        return Math.max(0, unfinishedWeight - sink.length()) + weight <= spareHeap.getAsLong();
    }

    private static boolean isSlowToSave(Value value) {
        return value.weight() >= SMALLEST_AWAITED && !hasCheapCopy(value);
    }

    /// Whether a value is half written, or a caller of [#prepareChange] waits for one.
    boolean hasUrgentWork() {
        return !over && (!pieces.isOver() || !awaited.isEmpty());
    }

    /// Returns true if the scan has not written the entry yet. The scan then skips it, and the caller must write it.
    private boolean takeOutOfScan(Reached entry) {
        return isPassed(entry.part(), entry.key()) ? reached.remove(entry) : entry.part().early().add(entry.key());
    }

    private boolean isPassed(Part part, Bytes key) {
        int place = parts.indexOf(part);
        return place < current || place == current && part.contents().isPassed(key, cursor);
    }
}
