package readis.server.persistence;

import java.util.List;
import readis.persistence.rdb.FunctionPayload;
import readis.persistence.rdb.RdbSettings;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.command.CommandException;
import readis.scripting.LibraryCodec;

/// The format of FUNCTION DUMP, which is that of RDB files: the module `scripting` does not know the module `persistence`.
public record LibraryPayloads(RdbSettings settings) implements LibraryCodec {

    @Override
    public Bytes pack(List<Bytes> sources) {
        return FunctionPayload.of(sources, settings);
    }

    @Override
    public List<Bytes> unpack(Bytes payload) {
        try {
            return FunctionPayload.sources(payload);
        } catch (IllegalArgumentException refused) {
            throw new CommandException(Reply.error("ERR " + refused.getMessage()));
        }
    }
}
