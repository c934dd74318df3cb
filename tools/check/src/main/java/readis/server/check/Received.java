package readis.server.check;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import readis.protocol.Reply;

/// The result of reading one RESP value.
///
/// @param reply [Reply#NONE] if no complete value arrived
/// @param problem why none arrived; otherwise empty
record Received(Reply reply, String bytes, String problem) {

    static final String CLOSED = "the program closed the connection";

    static Received incomplete(String bytes, String problem) {
        return new Received(Reply.NONE, bytes, problem);
    }

    static Received nothing(Deadline deadline) {
        return incomplete("", "nothing arrived " + deadline.within());
    }

    boolean isComplete() {
        return problem.isEmpty();
    }

    /// Whether the program closed the connection instead of sending anything.
    boolean isDropped() {
        return bytes.isEmpty() && problem.equals(CLOSED);
    }

    boolean satisfies(Expectation expectation) {
        return isComplete() && Resp.encode(expectation.nearest(reply)).equals(bytes);
    }

    /// @param subject what was being read, such as "The reply to client 1"
    void require(String subject, Expectation expectation) {
        if (!satisfies(expectation)) {
            throw mismatch(subject, expectation.nearest(reply));
        }
    }

    /// Like [#require], and shows all the replies that are allowed instead of the nearest one.
    ///
    /// @param allowed the expectation, as [ReplyNotation#inWords] gives it
    void requireOneOf(String subject, Expectation expectation, List<String> allowed) {
        if (isDropped() || satisfies(expectation)) {
            require(subject, expectation);
            return;
        }
        Optional<String> lengths = ReplyNotation.hasOpenArray(allowed) ? Optional.empty()
                : wrongLength(subject, expectation.nearest(reply));
        throw showingBoth(lengths.orElse(verdict(subject)), allowed);
    }

    /// Like [#require], and names a wrong command in words, which are easier to compare than its bytes.
    void requireCommand(String subject, List<String> words) {
        String sent = Resp.items(reply).stream().map(Resp::text).collect(Collectors.joining(" "));
        Expectation command = Expectation.command(words);
        if (!satisfies(command)) {
            String named = sent.isBlank() ? subject : subject + ", `" + Resp.escape(sent) + "`,";
            throw mismatch(named, Resp.encode(command.nearest(reply)));
        }
    }

    /// Accepts any complete value.
    void requireAny(String subject) {
        if (!isComplete()) {
            throw new StageFailure(verdict(subject) + (bytes.isEmpty() ? "" : "\n  received  " + ByteDiff.show(bytes)));
        }
        require(subject, actual -> actual);
    }

    /// Compares the elements if an array has the wrong length, and otherwise the bytes.
    StageFailure mismatch(String subject, Reply expected) {
        return wrongLength(subject, expected).map(verdict -> showingBoth(verdict, Resp.show(expected)))
                .orElseGet(() -> mismatch(subject, Resp.encode(expected)));
    }

    /// A dropped connection gets no comparison of bytes, which would suggest a mistake in the reply.
    StageFailure mismatch(String subject, String expected) {
        return new StageFailure(verdict(subject) + "\n" + (isDropped()
                ? "It must keep the connection open, even after an error. Look for an uncaught exception in its output."
                : ByteDiff.draw(expected, bytes)));
    }

    private Optional<String> wrongLength(String subject, Reply expected) {
        return LengthDiff.describe(expected, reply).map(lengths -> subject + " is wrong: " + lengths + ".");
    }

    private StageFailure showingBoth(String verdict, List<String> expected) {
        String indent = "\n" + " ".repeat("  expected  ".length());
        boolean isWellFormed = isComplete() && Resp.encode(reply).equals(bytes) && !(reply instanceof Reply.Error);
        return new StageFailure(verdict + "\n  expected  " + String.join(indent, expected) + "\n  received  "
                + (isWellFormed ? String.join(indent, Resp.show(reply)) : ByteDiff.show(bytes)));
    }

    private String verdict(String subject) {
        return subject + (bytes.isEmpty() ? " is missing" : " is wrong") + (isComplete() ? "" : ": " + problem) + ".";
    }

    /// Whether this is a command that begins with these words, in any case.
    boolean isCommand(String... words) {
        return IntStream.range(0, words.length).allMatch(i -> word(i).equalsIgnoreCase(words[i]));
    }

    String word(int index) {
        return Resp.text(Expectation.item(reply, index));
    }
}
