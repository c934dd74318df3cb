package readis.replication;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import readis.persistence.rdb.ReplicationPosition;
import readis.protocol.Request;

/// What a [ReplicationNode] learns from the world around it.
///
/// The server makes events of its sockets, files and timers; a test makes them of a simulated network. Connections of
/// clients that are or become replicas have the ids of their sessions. Byte buffers are only good until the next event.
public sealed interface ReplicationEvent {

    /// The server starts, and has read its files.
    ///
    /// @param position where in which history the data set stands, if a file has told
    /// @param master whose replica it is to be
    record Started(Optional<ReplicationPosition> position, Optional<MasterAddress> master) implements ReplicationEvent {
    }

    /// A second has passed.
    record SecondPassed() implements ReplicationEvent {
    }

    /// The stream has grown, or may have: what the replicas do not have yet can be sent.
    record StreamGrew() implements ReplicationEvent {
    }

    /// This server is to be a replica of `master`.
    record Follow(MasterAddress master) implements ReplicationEvent {
    }

    /// This server is to be a master.
    record Promote() implements ReplicationEvent {
    }

    /// One of the replicas is to take this server's place.
    ///
    /// @param target the one; if there is none, the first that has everything
    /// @param deadline the Unix time in ms at which it has taken too long, if it can
    /// @param isForced whether the target then becomes the master all the same
    record FailoverWanted(Optional<MasterAddress> target, OptionalLong deadline, boolean isForced)
            implements ReplicationEvent {
    }

    /// The running failover is to end; this server stays the master.
    record FailoverUnwanted() implements ReplicationEvent {
    }

    /// A moment has passed during a failover, which may have taken too long by now.
    record MomentPassed() implements ReplicationEvent {
    }

    /// The connection to the master stands.
    record MasterConnected() implements ReplicationEvent {
    }

    record MasterSent(ByteBuffer bytes) implements ReplicationEvent {
    }

    /// Clients may go on that were paused, and with them the stream of the master.
    record PauseEnded() implements ReplicationEvent {
    }

    /// The connection to the master is gone, or never came to be.
    record MasterLost(String reason) implements ReplicationEvent {
    }

    /// The old data set is being deleted to make way for the master's snapshot. The load can no longer be cancelled.
    record DatasetDiscarded() implements ReplicationEvent {
    }

    /// The master's snapshot is what is in memory now.
    record SnapshotLoaded() implements ReplicationEvent {
    }

    /// The master's snapshot cannot be used, or not be stored; there may be nothing in memory now.
    record SnapshotUnusable(String reason) implements ReplicationEvent {
    }

    /// A client has sent PSYNC, SYNC or REPLCONF.
    record ClientAsked(long client, Request request) implements ReplicationEvent {
    }

    /// A replica has sent something, be it only an empty line.
    record ReplicaHeard(long replica) implements ReplicationEvent {
    }

    /// All that was sent to this replica has left: there is room for more.
    record ReplicaTook(long replica) implements ReplicationEvent {
    }

    record ClientLeft(long client) implements ReplicationEvent {
    }

    /// A snapshot for the waiting replicas has begun: it shows the data set as it is at this very moment.
    record SnapshotBegan() implements ReplicationEvent {
    }

    /// The requested snapshot cannot be written, and waiting will not help.
    record SnapshotRefused(String reason) implements ReplicationEvent {
    }

    /// A piece of the snapshot that goes directly to the replicas.
    record SnapshotPiece(ByteBuffer bytes) implements ReplicationEvent {
    }

    /// The snapshot is complete.
    ///
    /// @param size how many bytes the file has; of no meaning when it went directly to the replicas
    record SnapshotCompleted(long size) implements ReplicationEvent {
    }

    record SnapshotFailed(String reason) implements ReplicationEvent {
    }

    /// This replica has been sent the whole file.
    record SnapshotFileSent(long replica) implements ReplicationEvent {
    }
}
