package readis.replication;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Which history the data set of this server is the state of, and how far it has come: an id and an offset.
///
/// The offset counts the bytes of the replication stream. A replica takes id, offset and bytes over from its master, so
/// that all servers of a chain have one history, and any of them can continue the stream for any other.
///
/// A replica that is promoted begins a history of its own, but remembers the old one as its second id: up to the offset of
/// its promotion both are the same, so the other replicas of the old master can go on with it.
///
///     old master    id A  =========================|  lost
///     promoted      id A  ===================|- id B ------->
///     other replica id A  ==============|             asks for A from here: the promoted one knows A up to the bar
///
/// Redis's names: `replid`, `replid2`, `second_replid_offset`, `master_repl_offset`.
///
/// Owned by the command thread.
final class ReplicationHistory {

    private final RandomGenerator random;
    private ReplicationId id;
    private ReplicationId secondId = ReplicationId.NONE;
    private long secondEnd = -1;
    private long offset;
    private Optional<ReplicationBacklog> backlog = Optional.empty();

    /// A history that begins now.
    ReplicationHistory(RandomGenerator random) {
        this.random = random;
        this.id = ReplicationId.random(random);
    }

    ReplicationId id() {
        return id;
    }

    ReplicationId secondId() {
        return secondId;
    }

    /// Up to which offset the second id names this history, too; -1 when there is none.
    long secondEnd() {
        return secondEnd;
    }

    /// How many bytes the stream has had.
    long offset() {
        return offset;
    }

    Optional<ReplicationBacklog> backlog() {
        return backlog;
    }

    /// Begins to keep the last bytes of the stream, unless it does.
    void keepBacklog(long size) {
        if (backlog.isEmpty()) {
            backlog = Optional.of(new ReplicationBacklog(size, offset));
        }
    }

    /// From now on so many bytes of the stream are kept; what is too much is [trimmed][#trim] later.
    void resizeBacklog(long size) {
        backlog.ifPresent(kept -> kept.resize(size));
    }

    /// Appends to the stream; nobody could continue it when it is not kept.
    ///
    /// @param needed the offset from which on an attached replica still needs it
    void append(ByteBuffer bytes, long needed) {
        offset += bytes.remaining();
        backlog.ifPresent(kept -> kept.append(bytes, needed));
    }

    /// A copy of at most `limit` bytes of the stream from offset `from` on, which the backlog must cover.
    ByteBuffer read(long from, int limit) {
        ByteBuffer piece = ByteBuffer.allocate((int) Math.min(limit, offset - from));
        while (piece.hasRemaining()) {
            piece.put(backlog.orElseThrow().read(from + piece.position(), piece.remaining()));
        }
        return piece.flip();
    }

    /// Something has happened that is in no stream, since no replica has ever asked for one.
    void count() {
        offset++;
    }

    /// Forgets what was kept for a replica that is gone.
    ///
    /// @param needed the offset from which on an attached replica still needs the stream
    void trim(long needed) {
        backlog.ifPresent(kept -> kept.trim(needed));
    }

    /// Whether `asked` names this history, at least as far as `from`.
    boolean isNamed(String asked, long from) {
        return id.isSpelled(asked) || secondId.isSpelled(asked) && from <= secondEnd;
    }

    /// Whether a server that has `from` bytes of the history `asked` can get the rest from here.
    boolean canContinue(String asked, long from) {
        return isNamed(asked, from) && backlog.filter(kept -> kept.covers(from)).isPresent();
    }

    /// Begins a history that has nothing to do with any before.
    void begin() {
        id = ReplicationId.random(random);
        forgetSecond();
        backlog = Optional.empty();
    }

    private void forgetSecond() {
        secondId = ReplicationId.NONE;
        secondEnd = -1;
    }

    /// Begins a history of its own where this one stands: from here on, this server decides (Redis: `shiftReplicationId`).
    void fork() {
        rename(ReplicationId.random(random));
    }

    /// The master goes on under another name. What there was is also known by the old one.
    void rename(ReplicationId next) {
        secondId = id;
        secondEnd = offset;
        id = next;
    }

    /// The data set is from now on that of another server: `received` bytes of the history `taken`.
    void adopt(ReplicationId taken, long received) {
        id = taken;
        offset = received;
        forgetSecond();
        backlog = Optional.empty();
    }
}
