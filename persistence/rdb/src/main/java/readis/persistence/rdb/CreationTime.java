package readis.persistence.rdb;

import java.io.IOException;
import java.io.InputStream;
import java.util.OptionalLong;

/// Reads when an RDB file was begun, from the field `ctime` in its header. Unlike a file's own time, that survives a copy.
public final class CreationTime {

    private CreationTime() {
    }

    /// In Unix seconds; empty if the header has no such number.
    ///
    /// @throws CorruptRdbException if `file` does not begin like an RDB file
    public static OptionalLong of(InputStream file) throws IOException {
        RdbInput input = new RdbInput(file, _ -> { });
        RdbVersion.read(input);
        while (input.readByte() == Opcode.AUXILIARY) {
            String name = input.readString().toLatin1();
            String value = input.readString().toLatin1();
            if (name.equals("ctime") && value.matches("\\d{1,18}")) {
                return OptionalLong.of(Long.parseLong(value));
            }
        }
        return OptionalLong.empty();
    }
}
