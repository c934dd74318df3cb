package readis.persistence.rdb;

import java.io.IOException;
import readis.protocol.Bytes;
import readis.storage.Value;
import readis.storage.streams.NodeLimits;
import readis.storage.streams.StreamBuilder;
import readis.storage.streams.StreamId;

/// How bytes become streams: see [ValueReader]. Version 2 of the form, of Redis 7.0, brought the marks but for the last id,
/// and how much a group has read; version 3, of Redis 7.2, when a consumer last got something. Versions 4 and 5
/// add only [UnsupportedFeatures].
final class StreamReader {

    private static final int ID_BYTES = 2 * Long.BYTES;

    private final NodeLimits limits;

    StreamReader(NodeLimits limits) {
        this.limits = limits;
    }

    Value read(RdbType type, RdbInput input) throws IOException {
        StreamBuilder stream = new StreamBuilder(limits);
        long nodes = input.readLength();
        for (long left = nodes; left != 0; left--) {
            stream.node(nodeId(input), ValueReader.listpack(input));
        }
        // After XSETID, Redis can overwrite a node and still count its entries. The others are intact, so they are loaded.
        long declared = input.readLength();
        if (declared < stream.length() || declared > 0 && nodes == 0) {
            throw input.corrupt("the length of a stream does not match its entries");
        }
        marks(type, stream, input);
        for (long left = input.readLength(); left != 0; left--) {
            group(type, stream, input);
        }
        if (type.includes(RdbType.STREAM_4)) {
            UnsupportedFeatures.requireNoIdempotencyState(input);
        }
        return stream.build();
    }

    static StreamId nodeId(RdbInput input) throws IOException {
        Bytes id = input.readString();
        if (id.length() != ID_BYTES) {
            throw input.corrupt("invalid ID of a stream node");
        }
        Block block = new Block(id);
        return new StreamId(block.bigEndian(0, Long.BYTES), block.bigEndian(Long.BYTES, Long.BYTES));
    }

    private static void marks(RdbType type, StreamBuilder stream, RdbInput input) throws IOException {
        StreamId last = id(input);
        if (type == RdbType.STREAM) {
            stream.mark(last, stream.length(), StreamId.MIN);
        } else {
            id(input);
            StreamId maxDeleted = id(input);
            stream.mark(last, input.readLength(), maxDeleted);
        }
    }

    private static StreamId id(RdbInput input) throws IOException {
        return new StreamId(input.readLength(), input.readLength());
    }

    private static StreamId rawId(RdbInput input) throws IOException {
        return new StreamId(input.readBigEndian(Long.BYTES), input.readBigEndian(Long.BYTES));
    }

    private static void group(RdbType type, StreamBuilder stream, RdbInput input) throws IOException {
        Bytes name = input.readString();
        StreamId last = id(input);
        stream.group(name, last, type == RdbType.STREAM ? stream.entriesReadUpTo(last) : input.readLength());
        for (long left = input.readLength(); left != 0; left--) {
            StreamId id = rawId(input);
            long deliveredAt = input.readLong();
            stream.pending(id, deliveredAt, input.readLength());
        }
        for (long left = input.readLength(); left != 0; left--) {
            consumer(type, stream, input);
        }
        if (type.includes(RdbType.STREAM_5)) {
            UnsupportedFeatures.requireNoReleasedEntries(input);
        }
    }

    private static void consumer(RdbType type, StreamBuilder stream, RdbInput input) throws IOException {
        Bytes name = input.readString();
        long seen = input.readLong();
        stream.consumer(name, seen, type.includes(RdbType.STREAM_3) ? input.readLong() : seen);
        for (long left = input.readLength(); left != 0; left--) {
            stream.owned(rawId(input));
        }
    }
}
