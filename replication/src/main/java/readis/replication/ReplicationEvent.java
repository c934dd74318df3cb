package readis.replication;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import readis.persistence.rdb.ReplicationPosition;
import readis.protocol.Request;

/// An input of a [ReplicationNode].
///
/// In production, events come from sockets, files and timers; in tests, from a simulated network. Replicas are identified
/// by client ID. Buffers are valid only until the next event.
public sealed interface ReplicationEvent {

    /// The server has loaded its data.
    ///
    /// @param position the replication ID and offset in the RDB file, if any
    /// @param master the configured master, if any
    record Started(Optional<ReplicationPosition> position, Optional<MasterAddress> master) implements ReplicationEvent {
    }

    /// A second has passed.
    record SecondPassed() implements ReplicationEvent {
    }

    /// The AOF has been written, so new stream bytes and a pending ACK may be sent.
    record StreamGrew() implements ReplicationEvent {
    }

    /// REPLICAOF host port.
    record Follow(MasterAddress master) implements ReplicationEvent {
    }

    /// REPLICAOF NO ONE.
    record Promote() implements ReplicationEvent {
    }

    /// FAILOVER.
    ///
    /// @param target the replica to promote; if empty, the first that catches up
    /// @param deadline when the wait times out, in Unix ms
    /// @param isForced whether a timeout promotes the target anyway
    record FailoverWanted(Optional<MasterAddress> target, OptionalLong deadline, boolean isForced)
            implements ReplicationEvent {
    }

    /// FAILOVER ABORT: this server stays the master, or becomes it again.
    record FailoverAbortRequested() implements ReplicationEvent {
    }

    /// A timer tick during a failover, which may have timed out.
    record MomentPassed() implements ReplicationEvent {
    }

    /// The TCP connection to the master is established.
    record MasterConnected() implements ReplicationEvent {
    }

    record MasterSent(ByteBuffer bytes) implements ReplicationEvent {
    }

    /// A client pause has ended, so the postponed stream can be applied.
    record PauseEnded() implements ReplicationEvent {
    }

    /// The connection to the master closed or could not be opened.
    record MasterLost(String reason) implements ReplicationEvent {
    }

    /// The old data set is being deleted to make way for the master's snapshot. The load can no longer be cancelled.
    record DatasetDiscarded() implements ReplicationEvent {
    }

    /// The master's snapshot is now the data set.
    record SnapshotLoaded() implements ReplicationEvent {
    }

    /// The master's snapshot could not be stored or loaded.
    record SnapshotUnusable(String reason) implements ReplicationEvent {
    }

    /// A client has sent PSYNC, SYNC or REPLCONF.
    record ClientAsked(long client, Request request) implements ReplicationEvent {
    }

    /// A replica sent something, possibly just a keepalive.
    record ReplicaInputReceived(long replica) implements ReplicationEvent {
    }

    /// This replica's output buffer has drained.
    record ReplicaTook(long replica) implements ReplicationEvent {
    }

    record ClientLeft(long client) implements ReplicationEvent {
    }

    /// The requested snapshot has started. It shows the data set at the current offset.
    record SnapshotBegan() implements ReplicationEvent {
    }

    /// The requested snapshot cannot be written, and waiting will not help.
    record SnapshotRefused(String reason) implements ReplicationEvent {
    }

    /// The next piece of a diskless snapshot.
    record SnapshotPiece(ByteBuffer bytes) implements ReplicationEvent {
    }

    /// The snapshot is complete.
    ///
    /// @param size the file's length in bytes; unused for a diskless snapshot
    record SnapshotCompleted(long size) implements ReplicationEvent {
    }

    record SnapshotFailed(String reason) implements ReplicationEvent {
    }

    /// This replica has been sent the whole file.
    record SnapshotFileSent(long replica) implements ReplicationEvent {
    }

    /// The heap is full, and the backlog must shrink to `limit` bytes.
    record MemoryExhausted(long limit) implements ReplicationEvent {
    }
}
