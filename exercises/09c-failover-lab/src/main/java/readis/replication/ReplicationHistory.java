package readis.replication;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// The replication ID and offset, which together identify the state of the data set.
///
/// The offset counts the bytes of the replication stream. A replica adopts its master's ID, offset and bytes, so all
/// servers in a chain share one history and any of them can serve a partial resync to any other.
///
/// A promoted replica generates a new ID and keeps the old one as its secondary ID. Both name the same history up to the
/// offset of the promotion, so the old master's other replicas can resync partially.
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

    /// The last offset at which the secondary ID is valid; -1 if there is none.
    long secondEnd() {
        return secondEnd;
    }

    /// The length of the stream so far, in bytes.
    long offset() {
        return offset;
    }

    Optional<ReplicationBacklog> backlog() {
        return backlog;
    }

    /// Creates the backlog unless it exists.
    void keepBacklog(long size) {
        if (backlog.isEmpty()) {
            backlog = Optional.of(new ReplicationBacklog(size, offset));
        }
    }

    /// Changes the backlog's size. Any excess is [trimmed][#trim] later.
    void resizeBacklog(long size) {
        backlog.ifPresent(kept -> kept.resize(size));
    }

    /// Appends to the stream.
    ///
    /// @param needed the oldest offset that an attached replica still needs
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

    /// Advances the offset for a write made while there is no stream, so that WAITAOF can track it.
    void count() {
        offset++;
    }

    /// Frees the bytes that were kept only for a disconnected replica.
    ///
    /// @param needed the oldest offset that an attached replica still needs
    void trim(long needed) {
        backlog.ifPresent(kept -> kept.trim(needed));
    }

    /// Whether the first `from` bytes of the history `asked` can be a prefix of this one.
    boolean sharesPrefix(String asked, long from) {
        throw new UnsupportedOperationException("09c task 1: A replica resumes where it stopped");
    }

    /// Whether a replica at offset `from` of the history `asked` can resync partially.
    boolean canContinue(String asked, long from) {
        throw new UnsupportedOperationException("09c task 1: A replica resumes where it stopped");
    }

    /// Starts a new history, unrelated to any earlier one.
    void begin() {
        id = ReplicationId.random(random);
        forgetSecond();
        backlog = Optional.empty();
    }

    private void forgetSecond() {
        secondId = ReplicationId.NONE;
        secondEnd = -1;
    }

    /// Continues this history under a new ID, on promotion (Redis: `shiftReplicationId`).
    void fork() {
        rename(ReplicationId.random(random));
    }

    /// Switches to the ID `next`. The old ID stays valid up to the current offset.
    void rename(ReplicationId next) {
        throw new UnsupportedOperationException("09c task 2: A history survives a promotion");
    }

    /// Adopts the ID and offset of a loaded snapshot.
    void adopt(ReplicationId taken, long received) {
        id = taken;
        offset = received;
        forgetSecond();
        backlog = Optional.empty();
    }
}
