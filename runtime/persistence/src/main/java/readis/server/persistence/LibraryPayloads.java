package readis.server.persistence;

import java.util.List;
import java.util.function.Supplier;
import readis.persistence.Persistence;
import readis.persistence.rdb.FunctionPayload;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.command.CommandException;
import readis.scripting.LibraryCodec;

/// The format of FUNCTION DUMP, which is that of RDB files: the module `scripting` does not know the module `persistence`.
///
/// @param files has the settings of the format
public record LibraryPayloads(Supplier<Persistence> files) implements LibraryCodec {

    @Override
    public Bytes pack(List<Bytes> sources) {
        return FunctionPayload.of(sources, files.get().rdbSettings());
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
