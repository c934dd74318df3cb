package readis.server.persistence;

import java.nio.ByteBuffer;

/// The snapshot of its master, on its way to become the data set of a replica.
///
/// Owned by the command thread.
public interface ReceivedSnapshot {

    void write(ByteBuffer bytes);

    /// All has come: it replaces the data set as soon as it can.
    void complete();

    /// The rest will not come.
    void discard();
}
