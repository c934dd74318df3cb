package readis.server.persistence;

import java.nio.ByteBuffer;

/// A master's snapshot that a replica is receiving.
///
/// Owned by the command thread.
public interface ReceivedSnapshot {

    void write(ByteBuffer bytes);

    /// All bytes have arrived: replaces the data set as soon as possible.
    void complete();

    /// Cancels the sync and keeps the old data set. Also allowed after [#complete], until the replacement starts.
    void discard();
}
