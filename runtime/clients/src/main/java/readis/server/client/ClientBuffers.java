package readis.server.client;

import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.protocol.RequestEncoder;
import readis.protocol.WireBuffer;

/// The memory use of a client's input and output buffers, in bytes, as CLIENT LIST shows it.
///
/// Redis keeps the first 16 KB of waiting replies in a buffer of the client's own, and more in a list of blocks. Readis
/// has a queue of chunks; what is beyond 16 KB is shown as one block.
///
/// @param input requests that are incomplete or waiting to run
/// @param spare free space in the input buffer
/// @param words the parsed arguments of an incomplete or running request
/// @param queued commands queued for EXEC
/// @param remembered watched keys, channels, patterns and tracked prefixes
/// @param waiting replies not yet sent
/// @param capacity the size of the output buffer
/// @param peak the recent maximum of `waiting`
public record ClientBuffers(long input, long spare, long words, long queued, long remembered, long waiting, long capacity,
        long peak) {

    static final ClientBuffers NONE = new ClientBuffers(0, 0, 0, 0, 0, 0, 0, 0);

    /// The pending output, in bytes, that is exempt from all limits.
    public static final int OWN = 16 * 1024;

    /// A copy that includes the arguments of the running `request`.
    ClientBuffers running(Request request) {
        WireBuffer wire = new WireBuffer();
        RequestEncoder.encode(request, wire);
        return new ClientBuffers(input + wire.size(), spare, words + bytes(request), queued, remembered, waiting,
                capacity, peak);
    }

    /// The total size of the arguments of `request`, in bytes.
    public static long bytes(Request request) {
        return request.words().stream().mapToLong(Bytes::length).sum();
    }

    /// The total memory use.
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
