package readis.simulation;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import readis.protocol.Bytes;
import readis.protocol.Decoded;
import readis.protocol.Reply;
import readis.protocol.ReplyDecoder;

/// Reads the RESP values of one direction of a connection between nodes. A command is an array.
final class RespReader {

    private final ReplyDecoder decoder = new ReplyDecoder();
    private final Consumer<String> malformed;
    private boolean isInValue;

    RespReader(Consumer<String> malformed) {
        this.malformed = malformed;
    }

    /// Skips the newlines that keep a replication link alive during a full sync.
    RespReader skipNewlines(ByteBuffer bytes) {
        while (!isInValue && bytes.hasRemaining() && bytes.get(bytes.position()) == '\n') {
            bytes.get();
        }
        return this;
    }

    /// The next value; empty if the bytes end first.
    Optional<Reply> next(ByteBuffer bytes) {
        isInValue |= bytes.hasRemaining();
        Decoded<Reply> decoded = decoder.decode(bytes);
        if (decoded instanceof Decoded.Complete<Reply>(Reply value)) {
            isInValue = false;
            return Optional.of(value);
        } else if (decoded instanceof Decoded.Malformed<Reply>(Bytes reason)) {
            malformed.accept(reason.toLatin1());
            bytes.position(bytes.limit());
        }
        return Optional.empty();
    }

    /// The items of an array, or else the one value.
    static List<String> words(Reply value) {
        return (value instanceof Reply.Array(List<Reply> items) ? items : List.of(value)).stream()
                .map(item -> item instanceof Reply.Bulk(Bytes text) ? text.toLatin1() : Client.text(item)).toList();
    }
}
