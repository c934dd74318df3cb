package readis.server.process;

import java.time.InstantSource;

/// The clock port. The wall clock, by which keys expire, can jump; the monotonic clock, which measures durations and paces
/// the event loop, cannot.
public interface TimeSource extends InstantSource {

    /// The monotonic clock, in nanoseconds since an arbitrary origin.
    long nanoTime();

    /// Blocks the whole server for `nanos` nanoseconds, for DEBUG SLEEP.
    void sleep(long nanos);
}
