package readis.server.check;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import readis.protocol.Reply;

/// The replies that a step accepts.
///
/// It answers with the nearest acceptable reply instead of yes or no. One byte comparison then decides every check and
/// places the caret, even where a stage allows several replies.
interface Expectation {

    /// Returns `actual` if it is acceptable, and otherwise what should have been sent.
    Reply nearest(Reply actual);

    /// Accepts this command. The words that are written in capitals are case-insensitive.
    static Expectation command(List<String> words) {
        return actual -> Resp.command(IntStream.range(0, words.size()).mapToObj(i -> {
            String sent = Resp.text(item(actual, i));
            return sent.toUpperCase(Locale.ROOT).equals(words.get(i)) ? sent : words.get(i);
        }).toList());
    }

    /// An element of an array, or [Reply#NONE] if there is none.
    static Reply item(Reply array, int index) {
        return index < Resp.items(array).size() ? Resp.items(array).get(index) : Reply.NONE;
    }
}
