package readis.storage.cases;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.InlineWords;
import readis.protocol.Request;

/// One command of a table.
///
/// @param isUnordered whether the order within its reply is left to the server
record Line(String text, Request request, boolean isUnordered) {

    private static final Pattern REPEATED = Pattern.compile("(\\w)\\^(\\d+)");

    static Line of(String text) {
        boolean isUnordered = text.startsWith("~");
        String command = REPEATED.matcher(text.substring(isUnordered ? 1 : 0))
                .replaceAll(match -> match.group(1).repeat(Integer.parseInt(match.group(2))));
        List<Bytes> words = InlineWords.split(Bytes.of(command))
                .orElseThrow(() -> new IllegalArgumentException("unbalanced quotes in " + text));
        return new Line(text, Request.of(words), isUnordered);
    }

    /// Parses commands that are separated by semicolons.
    static List<Line> several(String text) {
        return Stream.of(text.split(";")).map(String::strip).filter(command -> !command.isEmpty()).map(Line::of).toList();
    }

    /// The same command with only its first `words` words.
    Line prefix(int words) {
        Request shorter = Request.of(request.words().subList(0, words));
        return new Line(shorter.toString(), shorter, isUnordered);
    }
}
