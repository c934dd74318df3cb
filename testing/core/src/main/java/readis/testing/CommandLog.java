package readis.testing;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Spelling;

/// The most recent client commands, in redis-cli syntax. Connection setup commands such as HELLO and CLIENT are omitted as
/// irrelevant to tests.
///
/// Written by the command thread, read by tests.
final class CommandLog {

    private static final int MAX_COMMANDS = 10_000;
    private static final long MAX_CHARACTERS = 16L << 20;
    private static final Set<String> GROUPS_OF_LIBRARIES = Set.of("connection", "cluster");

    private final Deque<String> lines = new ArrayDeque<>();
    private long letters;

    void add(Command command, Request request) {
        if (!GROUPS_OF_LIBRARIES.contains(command.group())) {
            add(request.words().stream().map(CommandLog::written).collect(Collectors.joining(" ")));
        }
    }

    private synchronized void add(String line) {
        lines.add(line);
        letters += line.length();
        while (lines.size() > MAX_COMMANDS || letters > MAX_CHARACTERS) {
            letters -= lines.remove().length();
        }
    }

    /// Quotes the argument if it would not parse back otherwise.
    private static String written(Bytes word) {
        String text;
        try {
            text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(word.toArray())).toString();
        } catch (CharacterCodingException binary) {
            return Spelling.escaped(word);
        }
        boolean isPlain = !text.isEmpty() && text.codePoints().allMatch(letter -> letter != '"' && letter != '\''
                && letter != '\\' && !Character.isWhitespace(letter) && !Character.isISOControl(letter));
        if (isPlain) {
            return text;
        }
        boolean isPrintable = text.codePoints().noneMatch(Character::isISOControl);
        return isPrintable ? '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"' : Spelling.escaped(word);
    }

    synchronized List<String> lines() {
        return List.copyOf(lines);
    }

    synchronized void clear() {
        lines.clear();
        letters = 0;
    }
}
