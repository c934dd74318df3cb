package readis.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import readis.protocol.ByteOrderMark;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.protocol.SurrogateEscape;

/// `--eval FILE KEY... , ARG...` (Redis: `evalMode`). It only builds an EVAL, which then runs like any other command.
final class EvalMode {

    private EvalMode() {
    }

    /// @param words the keys, then optionally a comma as a word of its own and the arguments
    static Request request(String file, List<String> words) {
        List<String> operands = new ArrayList<>(words);
        int keyCount = operands.remove(",") ? words.indexOf(",") : words.size();
        List<Bytes> request = new ArrayList<>(List.of(Bytes.of("EVAL"), read(file), Bytes.of(keyCount)));
        operands.forEach(word -> request.add(SurrogateEscape.encode(word)));
        return Request.of(request);
    }

    private static Bytes read(String file) {
        try {
            return ByteOrderMark.strip(Bytes.owning(Files.readAllBytes(Path.of(file))));
        } catch (IOException unreadable) {
            throw new Failure("Can't open file '" + file + "'", unreadable);
        }
    }
}
