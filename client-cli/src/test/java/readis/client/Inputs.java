package readis.client;

import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.statistics.Statistics;
import readis.protocol.Bytes;
import readis.protocol.SurrogateEscape;

/// Generates and converts the client's input. As in [OurClient], a string has one character per byte.
final class Inputs {

    static final String UTF_8_MARK = "\u00ef\u00bb\u00bf";

    private Inputs() {
    }

    /// Short strings, rich in the bytes that a client might trim, decode or interpret.
    static Arbitrary<String> binary() {
        return Arbitraries.of("a", "N", " ", "\n", "\r\n", "\t", "\\", "\"", "'", ",", "-", "@", "%", "+", "\0", "\u007f",
                "\u00ff", "\u00c3\u00a9", UTF_8_MARK).list().ofMaxSize(4).map(pieces -> String.join("", pieces));
    }

    /// These bytes as [TypedWords] passes them to the client.
    static String argument(String bytes) {
        return SurrogateEscape.decode(Bytes.ofLatin1(bytes));
    }

    static List<String> words(String line) {
        return Stream.of(line.split(" ", -1)).filter(word -> !word.isEmpty()).toList();
    }

    static List<String> concat(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    /// Fails the property unless `occurs` is true in some of its tries.
    static void cover(String event, boolean occurs) {
        Statistics.label(event).collect(occurs).coverage(coverage -> coverage.check(true).count(count -> count > 0));
    }
}
