package readis.persistence.rdb;

import java.nio.ByteBuffer;
import java.util.Optional;
import readis.protocol.Bytes;
import readis.protocol.Decoded;
import readis.protocol.Request;
import readis.protocol.RequestDecoder;
import readis.protocol.RequestEncoder;
import readis.protocol.RequestLimits;
import readis.protocol.WireBuffer;

/// A command of a module in an RDB file: the value of an auxiliary field, in the form in which a client sends it.
final class ModuleCommand {

    /// The field's name. A field that belongs to a key precedes that key.
    static final Bytes FIELD = Bytes.of("module-command");

    private ModuleCommand() {
    }

    static Bytes encode(Request command) {
        WireBuffer buffer = new WireBuffer();
        RequestEncoder.encode(command, buffer);
        return Bytes.owning(buffer.takeAll());
    }

    /// Decodes the bytes, if they are a valid command.
    static Optional<Request> decode(Bytes bytes) {
        Decoded<Request> decoded = new RequestDecoder().decode(ByteBuffer.wrap(bytes.toArray()), RequestLimits.DEFAULT);
        return decoded instanceof Decoded.Complete(Request command) ? Optional.of(command) : Optional.empty();
    }
}
