package readis.server.check;

import java.util.List;
import java.util.Optional;
import readis.protocol.Reply;

/// Finds an array with too many or too few elements. [ByteDiff] would point only at a digit of its header.
final class LengthDiff {

    private LengthDiff() {
    }

    /// Returns both lengths, if the first difference between the replies is the length of an array.
    static Optional<String> describe(Reply expected, Reply received) {
        return describe(expected, received, "");
    }

    /// @param path the labels that redis-cli prints for the enclosing elements, such as ` 1) 2)`
    private static Optional<String> describe(Reply expected, Reply received, String path) {
        if (!(expected instanceof Reply.Array(List<Reply> wanted) && received instanceof Reply.Array(List<Reply> sent))) {
            return Optional.empty();
        }
        if (wanted.size() != sent.size()) {
            String noun = wanted.size() == 1 ? "element" : "elements";
            String place = path.isEmpty() ? "" : ", in the array at" + path;
            return Optional.of("expected %s %s, received %s%s".formatted(wanted.size(), noun, sent.size(), place));
        }
        for (int i = 0; i < wanted.size(); i++) {
            if (!wanted.get(i).equals(sent.get(i))) {
                return describe(wanted.get(i), sent.get(i), path + " " + (i + 1) + ")");
            }
        }
        return Optional.empty();
    }
}
