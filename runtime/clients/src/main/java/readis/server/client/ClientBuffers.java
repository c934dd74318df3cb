package readis.server.client;

import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.protocol.RequestEncoder;
import readis.protocol.WireBuffer;

/// How much memory the bytes on their way from and to a client take, in bytes, as CLIENT LIST shows it.
///
/// Redis keeps the first 16 KB of waiting replies in a buffer of the client's own, and more in a list of blocks. Readis
/// has a queue of chunks; what is beyond 16 KB is shown as one block.
///
/// @param input of requests that wait to be completed or to be run
/// @param spare allocated for more of them
/// @param words complete words of a request that is not complete or not over
/// @param queued what waits for EXEC
/// @param remembered watched keys, channels, patterns and tracked prefixes
/// @param waiting of replies that wait for the client
/// @param capacity of the buffer they are in
/// @param peak how many of them have waited at most, lately
public record ClientBuffers(long input, long spare, long words, long queued, long remembered, long waiting, long capacity,
        long peak) {

    static final ClientBuffers NONE = new ClientBuffers(0, 0, 0, 0, 0, 0, 0, 0);

    /// How many waiting bytes a client may have that count against no limit.
    public static final int OWN = 16 * 1024;

    /// The same with the words of `request`, which is just running.
    ClientBuffers running(Request request) {
        WireBuffer wire = new WireBuffer();
        RequestEncoder.encode(request, wire);
        return new ClientBuffers(input + wire.size(), spare, words + bytes(request), queued, remembered, waiting,
                capacity, peak);
    }

    /// How many bytes the words of `request` have.
    public static long bytes(Request request) {
        return request.words().stream().mapToLong(Bytes::length).sum();
    }

    /// All of it together.
    long total() {
        return input + spare + words + queued + remembered + capacity;
    }

    /// The figures from `qbuf` to `tot-mem`.
    @Override
    public String toString() {
        return "qbuf=" + input + " qbuf-free=" + spare + " argv-mem=" + words + " multi-mem=" + queued
                + " rbs=" + Math.min(capacity, OWN) + " rbp=" + Math.min(peak, OWN) + " obl=" + Math.min(waiting, OWN)
                + " oll=" + (waiting > OWN ? 1 : 0) + " omem=" + Math.max(0, capacity - OWN) + " tot-mem=" + total();
    }
}
