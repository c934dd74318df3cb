package readis.storage.streams;

/// The counters `entries-added` and `entries-read`, and delivery counts, stop at 2^63 - 1. XSETID and XGROUP refuse a
/// counter that has wrapped around, so an AOF with one would lose the stream's last ID or a group. XCLAIM ignores a
/// negative RETRYCOUNT, so a replica would get another delivery count.
final class Counters {

    private Counters() {
    }

    static long next(long counter) {
        return counter == Long.MAX_VALUE ? counter : counter + 1;
    }

    /// A counter from a file or payload. It is negative if it has wrapped around, as it can in Redis.
    static long loaded(long counter) {
        return counter < 0 ? Long.MAX_VALUE : counter;
    }
}
