package readis.replication;

import java.nio.ByteBuffer;

/// The most recent bytes of the replication stream. A replica that reconnects reads what it missed from here.
///
/// The stream is cut into chunks of equal size: offset `p` is byte `p % CHUNK` of chunk number `p / CHUNK`. The retained
/// chunks form a queue, stored as a ring buffer: chunk `n` is in slot `n % ring.length`. With chunks of two bytes:
///
///     stream    a b | c d | e f | g h | i          ring of 4 slots:   [i _] [   ] [e f] [g h]
///                             ^ start     ^ end           chunk:        4           2     3
///
/// Attached replicas read from here too, each at its own offset, so they share one copy of the stream. While a slow replica
/// needs older bytes, the backlog exceeds its size. A larger ring copies only references to chunks, never bytes.
///
/// Differs from Redis in: Redis keeps a list of reference-counted blocks (`replBufBlock`) and a radix tree to index it.
///
/// Owned by the command thread.
final class ReplicationBacklog {

    private static final int CHUNK = 4096;

    private long size;
    /// Slots outside the retained chunks are null.
    private byte[][] ring = new byte[2][];
    /// The ring holds the chunks from this number up to, but not including, `endChunk`.
    private long firstChunk;
    private long endChunk;
    private long start;
    private long end;

    /// An empty backlog at offset `end` of the stream.
    ///
    /// @param size how many bytes it keeps (`repl-backlog-size`)
    ReplicationBacklog(long size, long end) {
        this.size = size;
        this.start = end;
        this.end = end;
    }

    /// The offset of the oldest retained byte.
    long start() {
        return start;
    }

    /// The offset after the last byte.
    long end() {
        return end;
    }

    /// The bytes of memory in its chunks.
    long capacity() {
        return (endChunk - firstChunk) * CHUNK;
    }

    /// Whether all bytes from `offset` on are retained.
    boolean covers(long offset) {
        return start <= offset && offset <= end;
    }

    /// Sets the size, which takes effect at the next append or trim.
    void resize(long bytes) {
        size = bytes;
    }

    /// Appends the bytes of `source`.
    ///
    /// @param needed the oldest offset that an attached replica still needs
    void append(ByteBuffer source, long needed) {
        long next = end + source.remaining();
        start = Math.max(start, Math.min(needed, next - size));
        fit(next);
        source.position(source.position() + (int) Math.max(0, start - end));
        while (source.hasRemaining()) {
            long offset = next - source.remaining();
            source.get(chunk(offset), index(offset), Math.min(source.remaining(), CHUNK - index(offset)));
        }
        end = next;
    }

    /// Discards the bytes that exceed the backlog's size, except those from `needed` on.
    void trim(long needed) {
        start = Math.max(start, Math.min(needed, end - size));
        fit(end);
    }

    /// A view of at most `max` bytes from `offset` on, ending with their chunk at the latest.
    ///
    /// @param offset of a retained byte
    ByteBuffer read(long offset, int max) {
        int index = index(offset);
        int count = (int) Math.min(Math.min(max, end - offset), CHUNK - index);
        return ByteBuffer.wrap(chunk(offset), index, count);
    }

    private byte[] chunk(long offset) {
        return ring[slot(offset / CHUNK, ring)];
    }

    private static int index(long offset) {
        return (int) (offset % CHUNK);
    }

    private static int slot(long number, byte[][] slots) {
        return (int) (number % slots.length);
    }

    /// Releases the chunks before `start`, and allocates chunks for the offsets before `next`.
    private void fit(long next) {
        for (long number = firstChunk; number < Math.min(start / CHUNK, endChunk); number++) {
            ring[slot(number, ring)] = null;
        }
        firstChunk = start / CHUNK;
        for (endChunk = Math.max(endChunk, firstChunk); endChunk * CHUNK < next; endChunk++) {
            if (endChunk - firstChunk == ring.length) {
                byte[][] larger = new byte[2 * ring.length][];
                copyTo(larger);
                ring = larger;
            }
            ring[slot(endChunk, ring)] = new byte[CHUNK];
        }
    }

    /// Puts each retained chunk into its slot in `target`.
    private void copyTo(byte[][] target) {
        for (long number = firstChunk; number < endChunk; number++) {
            target[slot(number, target)] = ring[slot(number, ring)];
        }
    }
}
