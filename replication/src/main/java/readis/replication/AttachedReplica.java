package readis.replication;

/// What a server knows of one of its replicas, or of a client that may become one.
///
/// Owned by the command thread.
final class AttachedReplica {

    /// How far it is.
    enum State {
        /// A client that has only said something about itself.
        NONE(""),
        /// Waits for a snapshot to begin.
        WAITING("wait_bgsave"),
        /// Has been sent an error instead of a snapshot, and is dropped at the next tick.
        REFUSED("wait_bgsave"),
        /// Its snapshot is being written.
        SNAPSHOT("wait_bgsave"),
        /// Is being sent the file.
        FILE("send_bulk"),
        /// Gets the stream.
        ONLINE("online");

        private final String shown;

        State(String shown) {
            this.shown = shown;
        }

        /// The word that INFO has for it.
        @Override
        public String toString() {
            return shown;
        }
    }

    private final long client;
    State state = State.NONE;

    /// Where it listens, as it says itself; 0 when it does not.
    long port;
    /// Where it is, as it says itself, or else as its connection does.
    String host;
    /// Whether it knows a snapshot by the mark behind it.
    boolean readsMarks;
    /// Whether it takes a new id for its history when the stream goes on.
    boolean takesNewId;
    /// Whether it knows all that Readis knows beyond Redis 7.2.
    boolean isReadis;
    /// Whether it has sent SYNC: then it never confirms anything.
    boolean isOld;
    /// Whether it wants no stream, as `redis-cli --rdb`.
    boolean wantsOnlySnapshot;
    SnapshotFilter filter = SnapshotFilter.ALL;

    /// The offset up to which it has been sent the stream.
    long sent;
    /// Whether all that it was sent has left.
    boolean isFree;
    /// Whether the stream waits for its first word after a snapshot with a mark.
    boolean mustConfirm;
    /// Whether it has got a snapshot, and has not said yet that it could read it.
    boolean isUnproven;
    /// The offset up to which it has applied the stream, as it said last.
    long acknowledged;
    /// The offset up to which its AOF has the stream safe on the disk, as it said last; -1 when it has no AOF.
    long synced = -1;
    /// Since when it waits for a snapshot, in Unix ms.
    long waitingSince;
    /// When it was last heard, in Unix ms.
    long lastHeard;
    /// When it had last taken all that it was sent, in Unix ms.
    long lastFree;

    AttachedReplica(long client, String host) {
        this.client = client;
        this.host = host;
    }

    /// The id of its session.
    long client() {
        return client;
    }

    /// Where others reach it.
    MasterAddress address() {
        return new MasterAddress(host, (int) port);
    }

    boolean isAt(MasterAddress wanted) {
        return host.equalsIgnoreCase(wanted.host()) && port == wanted.port();
    }

    /// The same for the log.
    String name() {
        return address().toString();
    }

    /// For how many seconds it has confirmed nothing, if it gets the stream.
    long secondsSilent(long now) {
        return state == State.ONLINE ? (now - lastHeard) / 1000 : 0;
    }

    boolean isAttached() {
        return state != State.NONE;
    }

    /// Whether it has confirmed the whole stream, which has `offset` bytes. Before it has read its snapshot it has nothing.
    boolean hasAll(long offset) {
        return state == State.ONLINE && !isUnproven && acknowledged == offset;
    }

    /// Whether it has confirmed nothing for too long; or taken nothing, while it holds up a snapshot.
    boolean isSilent(long now, long timeout) {
        return switch (state) {
            case ONLINE -> !isOld && now - lastHeard > timeout;
            case SNAPSHOT -> now - lastFree > timeout;
            default -> false;
        };
    }

    /// Whether the stream must be kept for it from [#sent] on.
    boolean needsStream() {
        return state.compareTo(State.SNAPSHOT) >= 0 && !wantsOnlySnapshot;
    }

    /// Whether more of the stream can be sent now.
    boolean takesStream() {
        return state == State.ONLINE && isFree && !mustConfirm;
    }
}
