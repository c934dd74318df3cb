package readis.persistence.rdb;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// A snapshot that is parsed while it is still arriving. Bytes since the last mark are kept.
///
/// A reader that runs out of bytes gets a [MissingBytesException], resets to the mark, and retries later. Retrying a long
/// entry after every few bytes would take quadratic time, so the stream is [ready][#isReady] again only when the available
/// bytes have doubled. The last byte is withheld until the transfer is [complete][#complete], so no reader finishes early.
///
/// Redis reads from the socket itself, and serves clients in between (`rioInitWithConn`, `loadingFireProgress`).
///
/// Owned by the command thread.
public final class IncomingSnapshot extends InputStream {

    /// The number of unread bytes at which backpressure starts.
    private static final int MAX_UNREAD = 16 << 20;

    private final Consumer<Boolean> hold;
    private final List<byte[]> pieces = new ArrayList<>();
    private int piece;
    private int offset;
    private int markedOffset;
    private long sinceMark;
    private long unread;
    private long tooFew;
    private boolean isHeld;
    private boolean isComplete;

    /// @param hold pauses or resumes the sender when the reader is slower
    public IncomingSnapshot(Consumer<Boolean> hold) {
        this.hold = hold;
    }

    /// Appends received bytes.
    public void write(ByteBuffer bytes) {
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(copy);
        pieces.add(copy);
        unread += copy.length;
        regulate();
    }

    /// Marks the transfer as complete.
    public void complete() {
        isComplete = true;
    }

    /// Whether enough has arrived to try reading again.
    public boolean isReady() {
        return isComplete || unread - 1 > tooFew;
    }

    /// Fails now unless `count` more bytes can be read. A long string then waits for just its own bytes, not for double.
    void require(long count) throws MissingBytesException {
        if (!isComplete && unread - 1 < count) {
            tooFew = sinceMark + Math.max(sinceMark, count - 1);
            throw new MissingBytesException();
        }
    }

    private void regulate() {
        boolean isFull = unread > MAX_UNREAD && isReady();
        if (isFull != isHeld && !isComplete) {
            isHeld = isFull;
            hold.accept(isFull);
        }
    }

    @Override
    public int read() throws IOException {
        byte[] single = new byte[1];
        return read(single, 0, 1) < 0 ? -1 : single[0] & 0xFF;
    }

    @Override
    public int read(byte[] target, int from, int length) throws IOException {
        long there = isComplete ? unread : unread - 1;
        if (there <= 0) {
            if (isComplete) {
                return -1;
            }
            tooFew = 2 * sinceMark;
            throw new MissingBytesException();
        }
        while (offset == pieces.get(piece).length) {
            piece++;
            offset = 0;
        }
        int count = (int) Math.min(there, Math.min(length, pieces.get(piece).length - offset));
        System.arraycopy(pieces.get(piece), offset, target, from, count);
        offset += count;
        sinceMark += count;
        unread -= count;
        return count;
    }

    @Override
    public boolean markSupported() {
        return true;
    }

    /// Allows the bytes before this position to be discarded.
    ///
    /// @param limit ignored: all later bytes are kept
    @Override
    public void mark(int limit) {
        pieces.subList(0, piece).clear();
        piece = 0;
        markedOffset = offset;
        sinceMark = 0;
        tooFew = 0;
        regulate();
    }

    @Override
    public void reset() {
        piece = 0;
        offset = markedOffset;
        unread += sinceMark;
        sinceMark = 0;
        // The entry may be larger than MOST_UNREAD: the sender must then continue, or both sides would wait for ever.
        regulate();
    }
}
