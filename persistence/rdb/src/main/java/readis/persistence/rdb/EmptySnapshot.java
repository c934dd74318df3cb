package readis.persistence.rdb;

import java.io.IOException;
import java.io.InputStream;

/// Recognizes an RDB file without data, without loading it: the end follows the fields that describe the file.
public final class EmptySnapshot {

    private EmptySnapshot() {
    }

    /// Whether `file` has no keys, functions or data of modules.
    ///
    /// @throws IOException also if it is not an RDB file
    public static boolean matches(InputStream file) throws IOException {
        RdbInput input = new RdbInput(file, _ -> { });
        RdbVersion.read(input);
        int code = input.readByte();
        while (code == Opcode.AUXILIARY && !input.readString().equals(ModuleCommand.FIELD)) {
            input.readString();
            code = input.readByte();
        }
        return code == Opcode.END;
    }
}
