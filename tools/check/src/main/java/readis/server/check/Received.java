package readis.server.check;

import java.util.stream.IntStream;
import readis.protocol.Reply;

/// The result of reading one RESP value.
///
/// @param reply [Reply#NONE] if no complete value arrived
/// @param problem why none arrived; otherwise empty
record Received(Reply reply, String bytes, String problem) {

    static Received incomplete(String bytes, String problem) {
        return new Received(Reply.NONE, bytes, problem);
    }

    static Received nothing(Deadline deadline) {
        return incomplete("", "nothing arrived " + deadline.within());
    }

    boolean isComplete() {
        return problem.isEmpty();
    }

    boolean satisfies(Expectation expectation) {
        return isComplete() && Resp.encode(expectation.nearest(reply)).equals(bytes);
    }

    /// @param subject what was being read, such as "The reply to client 1"
    void require(String subject, Expectation expectation) {
        if (!satisfies(expectation)) {
            throw mismatch(subject, Resp.encode(expectation.nearest(reply)));
        }
    }

    StageFailure mismatch(String subject, String expected) {
        String verdict = bytes.isEmpty() ? " is missing" : " is wrong";
        return new StageFailure(subject + verdict + (isComplete() ? "" : ": " + problem) + ".\n"
                + ByteDiff.draw(expected, bytes));
    }

    /// Whether this is a command that begins with these words, in any case.
    boolean isCommand(String... words) {
        return IntStream.range(0, words.length).allMatch(i -> word(i).equalsIgnoreCase(words[i]));
    }

    String word(int index) {
        return Resp.text(Expectation.item(reply, index));
    }
}
