package readis.protocol;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.GatheringByteChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

/// A FIFO queue of bytes on their way to a socket or a file, stored in chunks.
///
/// One growing array would need three times its content while it doubles, and could not exceed 2 GB. Here small writes are
/// copied into the *tail*, which is sealed when it is full. A large immutable array becomes a chunk without being copied.
/// Sealed chunks never change, so any number of queues can share them:
///
///     taken here <- [ +OK $1000000 ] [ the stored value itself ] [ :1 :2 :3 ] ( :4 ...   ) <- written here
///                        sealed               shared                sealed        tail
///
/// Redis's counterpart is a client's list of `clientReplyBlock`s. Owned by one thread.
public class ChunkQueue {

    /// The size of a full tail, and the size from which an array is shared instead of copied.
    static final int CHUNK = 16 * 1024;

    /// The tail starts small, so that an idle connection costs little.
    private static final int FIRST_TAIL = 256;

    /// The JDK copies all bytes that a channel is offered, even if it accepts few of them.
    private static final int LARGEST_WRITE = 256 * 1024;
    private static final byte[] NO_TAIL = new byte[0];

    private final Deque<ByteBuffer> sealed = new ArrayDeque<>(0);
    private long sealedLength;
    private byte[] tail = NO_TAIL;
    private int start;
    private int end;

    /// The number of bytes in the queue.
    public final long length() {
        return sealedLength + end - start;
    }

    /// The [#length()], capped at the largest `int`.
    public final int size() {
        return Math.clamp(length(), 0, Integer.MAX_VALUE);
    }

    public final boolean isEmpty() {
        return length() == 0;
    }

    /// The bytes of memory that the queue holds, shared chunks included, capped at the largest `int`.
    public final int capacity() {
        return Math.clamp(sealedLength + tail.length, 0, Integer.MAX_VALUE);
    }

    /// Appends the low eight bits of `value`.
    public final void writeByte(int value) {
        if (end == tail.length) {
            makeRoom(1);
        }
        tail[end++] = (byte) value;
    }

    /// Appends a copy of `count` bytes of `source`.
    public final void write(byte[] source, int offset, int count) {
        int done = 0;
        while (count - done > tail.length - end) {
            System.arraycopy(source, offset + done, tail, end, tail.length - end);
            done += tail.length - end;
            end = tail.length;
            makeRoom(count - done);
        }
        System.arraycopy(source, offset + done, tail, end, count - done);
        end += count - done;
    }

    /// Appends `bytes`, sharing them if they are large.
    public final void write(Bytes bytes) {
        share(bytes.lend(), 0, bytes.length());
    }

    /// Appends the content of `other`, which keeps it too.
    public final void write(ChunkQueue other) {
        other.sealed.forEach(chunk -> share(chunk.array(), chunk.arrayOffset() + chunk.position(), chunk.remaining()));
        write(other.tail, other.start, other.end - other.start);
    }

    /// Appends `count` bytes of `source`, which must never change again.
    public final void share(byte[] source, int offset, int count) {
        if (count < CHUNK) {
            write(source, offset, count);
        } else {
            seal();
            add(ByteBuffer.wrap(source, offset, count));
        }
    }

    private void add(ByteBuffer chunk) {
        sealed.addLast(chunk);
        sealedLength += chunk.remaining();
    }

    private void makeRoom(int wanted) {
        if (tail.length < CHUNK) {
            tail = Arrays.copyOf(tail, Math.clamp(2L * tail.length + wanted, FIRST_TAIL, CHUNK));
        } else {
            byte[] next = new byte[CHUNK];
            seal();
            tail = next;
        }
    }

    /// Turns the tail's content into a chunk. A partly filled tail is copied, so that chunks waste no space.
    private void seal() {
        if (end - start >= CHUNK) {
            add(ByteBuffer.wrap(tail, start, end - start));
            tail = NO_TAIL;
        } else if (start < end) {
            add(ByteBuffer.wrap(Arrays.copyOfRange(tail, start, end)));
        }
        start = 0;
        end = 0;
    }

    /// Views of the first `count` bytes, or of all if there are fewer. Valid until the next write.
    public final List<ByteBuffer> first(long count) {
        List<ByteBuffer> views = new ArrayList<>();
        Iterator<ByteBuffer> chunks = sealed.iterator();
        for (long left = Math.min(count, length()); left > 0; left -= views.getLast().remaining()) {
            ByteBuffer view = chunks.hasNext() ? chunks.next().duplicate() : tailView();
            views.add(view.limit((int) Math.min(view.limit(), view.position() + left)));
        }
        return views;
    }

    /// Views of the last `count` bytes, oldest first. Valid until the next write.
    public final List<ByteBuffer> last(long count) {
        if (count <= end - start) {
            return List.of(tailView().position(end - (int) count));
        }
        List<ByteBuffer> views = new ArrayList<>(List.of(tailView()));
        Iterator<ByteBuffer> chunks = sealed.descendingIterator();
        for (long left = count - (end - start); left > 0; left -= views.getLast().remaining()) {
            ByteBuffer view = chunks.next().duplicate();
            views.add(view.position((int) Math.max(view.position(), view.limit() - left)));
        }
        return views.reversed();
    }

    private ByteBuffer tailView() {
        return ByteBuffer.wrap(tail, start, end - start);
    }

    /// All bytes in one buffer, valid until the next write. This copies them if there are several chunks.
    public final ByteBuffer waiting() {
        return sealed.isEmpty() ? tailView() : ByteBuffer.wrap(toArray());
    }

    /// A copy of all bytes.
    public final byte[] toArray() {
        ByteBuffer all = ByteBuffer.allocate(Math.toIntExact(length()));
        sealed.forEach(chunk -> all.put(chunk.duplicate()));
        return all.put(tail, start, end - start).array();
    }

    /// Removes the first `count` bytes.
    public final void skip(long count) {
        long left = count;
        while (left > 0 && !sealed.isEmpty()) {
            ByteBuffer chunk = sealed.getFirst();
            int part = (int) Math.min(left, chunk.remaining());
            left -= part;
            sealedLength -= part;
            if (!chunk.position(chunk.position() + part).hasRemaining()) {
                sealed.removeFirst();
            }
        }
        start += (int) left;
        if (start == end) {
            start = 0;
            end = 0;
        }
    }

    /// Keeps only the first `length` bytes. Allocates nothing, so it can undo a write that ran out of memory.
    public final void truncate(long length) {
        end = start + (int) Math.max(0, length - sealedLength);
        while (sealedLength > length) {
            ByteBuffer chunk = sealed.getLast();
            int part = (int) Math.min(sealedLength - length, chunk.remaining());
            sealedLength -= part;
            if (!chunk.limit(chunk.limit() - part).hasRemaining()) {
                sealed.removeLast();
            }
        }
    }

    public final void clear() {
        skip(length());
    }

    /// Moves the first `count` bytes, or all if there are fewer, to the end of `target`.
    public final void moveTo(ChunkQueue target, long count) {
        seal();
        target.seal();
        first(count).forEach(target::add);
        skip(Math.min(count, length()));
    }

    /// Writes and removes as many bytes as `channel` accepts, and returns their number.
    public final long writeTo(GatheringByteChannel channel) throws IOException {
        long before = length();
        long written = LARGEST_WRITE;
        while (written == LARGEST_WRITE && !isEmpty()) {
            written = sealed.isEmpty() ? channel.write(tailView())
                    : channel.write(first(LARGEST_WRITE).toArray(ByteBuffer[]::new));
            skip(written);
        }
        return before - length();
    }
}
