package readis.client;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Fits a hint into the rest of the line. Long choices lose their last alternatives first, to keep later options visible:
///
///     [NX | XX | IFEQ value | IFNE value] [GET] [EX seconds | PX milliseconds | KEEPTTL]
///     [NX | XX | ...] [GET] [EX seconds | ...]
final class HintWidth {

    /// The text between a pair of brackets that contains no other.
    private static final Pattern INNERMOST = Pattern.compile("(?<=[\\[<])[^\\[\\]<>]+(?=[\\]>])");
    private static final String OR = " | ";
    private static final String MORE = "...";

    private record Choice(MatchResult place) {

        List<String> alternatives() {
            return Stream.of(place.group().split(Pattern.quote(OR))).filter(text -> !text.equals(MORE)).toList();
        }

        String abbreviated() {
            return String.join(OR, alternatives().subList(0, alternatives().size() - 1)) + OR + MORE;
        }

        int width() {
            return place.group().length();
        }

        /// `NX | ...` would be longer than `NX | XX`.
        boolean canShrink() {
            return alternatives().size() > 2 || alternatives().size() == 2 && abbreviated().length() < width();
        }
    }

    private HintWidth() {
    }

    /// Returns at most `columns` characters. A hint that is too long even when abbreviated is cut off.
    static String fit(String hint, int columns) {
        String text = hint;
        while (text.length() > columns) {
            Optional<Choice> longest = longestChoice(text);
            if (longest.isEmpty()) {
                return text.substring(0, Math.max(0, columns));
            }
            MatchResult place = longest.get().place();
            text = text.substring(0, place.start()) + longest.get().abbreviated() + text.substring(place.end());
        }
        return text;
    }

    private static Optional<Choice> longestChoice(String hint) {
        return INNERMOST.matcher(hint).results().map(Choice::new).filter(Choice::canShrink)
                .max(Comparator.comparingInt((Choice choice) -> choice.alternatives().size())
                        .thenComparingInt(Choice::width));
    }
}
