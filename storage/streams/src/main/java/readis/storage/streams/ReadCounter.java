package readis.storage.streams;

import java.util.OptionalLong;

/// How many entries of a stream a group has behind it, and how many are still before it: its *lag*.
///
/// Counting the entries before an id would take as long as reading them. A group counts along while it reads, which is
/// right as long as nothing was deleted before it; where that is not so, the numbers are told only where they follow from
/// what the stream itself knows, and are unknown otherwise (Redis: `streamEstimateDistanceFromFirstEverEntry`).
final class ReadCounter {

    private ReadCounter() {
    }

    /// How many entries `stream` has had up to and with `id`, if that can be said without counting.
    static OptionalLong upTo(StreamId id, StreamValue stream) {
        int toLast = id.compareTo(stream.lastId());
        if (stream.entriesAdded() == 0) {
            return OptionalLong.of(0);
        }
        if (toLast == 0 || toLast < 0 && stream.length() == 0) {
            return OptionalLong.of(stream.entriesAdded());
        }
        StreamId deleted = stream.maxDeleted();
        boolean isBeforeGap = !id.equals(StreamId.MIN) && deleted.isAfter(id);
        if (toLast > 0 || isBeforeGap || !deleted.equals(StreamId.MIN) && !stream.firstId().isAfter(deleted)) {
            return OptionalLong.empty();
        }
        int toFirst = id.compareTo(stream.firstId());
        long gone = stream.entriesAdded() - stream.length();
        return toFirst > 0 ? OptionalLong.empty() : OptionalLong.of(toFirst == 0 ? gone + 1 : gone);
    }

    /// How many entries `group` has not been given yet, if that can be said.
    static OptionalLong lag(ConsumerGroup group, StreamValue stream) {
        if (stream.length() == 0) {
            return OptionalLong.of(0);
        }
        if (stream.firstId().isAfter(group.lastDelivered()) && stream.firstId().isAfter(stream.maxDeleted())) {
            return OptionalLong.of(stream.length());
        }
        OptionalLong read = counts(group, stream) ? OptionalLong.of(group.entriesRead())
                : upTo(group.lastDelivered(), stream);
        return read.isEmpty() ? read : OptionalLong.of(stream.entriesAdded() - read.getAsLong());
    }

    /// How many entries `group` has behind it once it has been given `id`, or [ConsumerGroup#UNKNOWN].
    static long after(StreamId id, ConsumerGroup group, StreamValue stream) {
        if (counts(group, stream)) {
            return Counters.next(group.entriesRead());
        }
        return stream.entriesAdded() == 0 ? group.entriesRead() : upTo(id, stream).orElse(ConsumerGroup.UNKNOWN);
    }

    /// Whether `group` knows what it has behind it, and nothing is missing between that and the end of the stream.
    private static boolean counts(ConsumerGroup group, StreamValue stream) {
        StreamId last = group.lastDelivered();
        boolean hasGaps = !stream.maxDeleted().equals(StreamId.MIN) && !last.isAfter(stream.maxDeleted());
        return group.entriesRead() != ConsumerGroup.UNKNOWN && !stream.firstId().isAfter(last) && !hasGaps;
    }
}
