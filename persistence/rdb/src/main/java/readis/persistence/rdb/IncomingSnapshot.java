package readis.persistence.rdb;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// A snapshot that is read while it is still coming. What was read since the last mark is kept.
///
/// A reader that wants more than has come gets a [MissingBytesException], goes back to the mark, and tries again later.
/// Retrying a long entry for every few bytes that come would take quadratic time, so it is [ready][#isReady] again only when
/// twice as many bytes are there. The last byte is held back until all [has come][#complete]: no reader ends earlier.
///
/// Redis reads from the socket itself, and serves clients in between (`rioInitWithConn`, `loadingFireProgress`).
///
/// Owned by the command thread.
public final class IncomingSnapshot extends InputStream {

    /// How many unread bytes are enough for now.
    private static final int MOST_UNREAD = 16 << 20;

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

    /// @param hold is told whether the sender has to wait: this side reads more slowly
    public IncomingSnapshot(Consumer<Boolean> hold) {
        this.hold = hold;
    }

    /// Takes in the next bytes.
    public void write(ByteBuffer bytes) {
        byte[] copy = new byte[bytes.remaining()];
        bytes.get(copy);
        pieces.add(copy);
        unread += copy.length;
        regulate();
    }

    /// All has come.
    public void complete() {
        isComplete = true;
    }

    /// Whether it is worth a try to read on.
    public boolean isReady() {
        return isComplete || unread - 1 > 2 * tooFew;
    }

    private void regulate() {
        boolean isFull = unread > MOST_UNREAD && isReady();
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
            tooFew = sinceMark;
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

    /// Everything before this place may be forgotten.
    ///
    /// @param limit of no meaning: all that follows is kept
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
