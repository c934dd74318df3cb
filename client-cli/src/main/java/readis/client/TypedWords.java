package readis.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import readis.protocol.Bytes;
import readis.protocol.SurrogateEscape;

/// The words of a command line as the bytes that were typed.
///
/// The JVM decodes arguments by the locale and loses undecodable bytes: binary keys, or any non-ASCII character under
/// `LANG=C`. Linux keeps the original bytes, which are read through [SurrogateEscape].
final class TypedWords {

    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");

    private TypedWords() {
    }

    /// @param decoded the arguments of `main`, used if the original bytes are unavailable
    static String[] of(String... decoded) {
        return read(COMMAND_LINE, decoded);
    }

    /// @param commandLine a file with the JVM's own arguments, followed by those of `main`
    static String[] read(Path commandLine, String... decoded) {
        try {
            List<String> all = split(Files.readAllBytes(commandLine));
            return all.size() < decoded.length ? decoded
                    : all.subList(all.size() - decoded.length, all.size()).toArray(String[]::new);
        } catch (IOException elsewhere) {
            return decoded;
        }
    }

    /// Each argument is NUL-terminated.
    private static List<String> split(byte[] commandLine) {
        List<String> words = new ArrayList<>();
        int start = 0;
        for (int i = 0; i < commandLine.length; i++) {
            if (commandLine[i] == 0) {
                words.add(SurrogateEscape.decode(Bytes.copyOf(commandLine, start, i - start)));
                start = i + 1;
            }
        }
        return words;
    }
}
