package readis.failures;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;

/// A message of AssertJ that compares two values. It can be shortened to the place where they first differ.
record Mismatch(String opening, String first, String between, String second) {

    /// The groups of each pattern are the components. The first is for `isEqualTo`, and the second for `containsExactly`,
    /// `startsWith`, `hasToString` and `hasMessage`. A comparison in any order has no first difference, and matches neither.
    private static final List<Pattern> MESSAGES = List.of(
            Pattern.compile("(?sm)(.*?^expected: )(.*?)(\n but was: )(.*?)(?:\n\t?at .*)?"),
            Pattern.compile("(?sm)(.*?^(?:Expecting(?! all | any )|Actual)[^\n]*:\n  )(.*?)"
                    + "(\n(?:to contain exactly \\([^\n]*|whereas expected element was|to start with|but was):\n  )(.*?)"
                    + "(?:\nbut (?:some elements|could not find|there were).*|\n\n(?:Throwable that failed|\tat ).*|\n)?"));
    /// The characters that are shown on each side of the difference.
    private static final int CONTEXT = 50;
    private static final int MAX_ELEMENTS = 100_000;

    /// By default, AssertJ omits the middle of a list or an array of more than 1,000 elements, and the difference with it.
    static void keepLongLists() {
        Assertions.setMaxElementsForPrinting(MAX_ELEMENTS);
    }

    static Optional<Mismatch> in(String message) {
        String text = message.replace(System.lineSeparator(), "\n");
        return MESSAGES.stream().map(pattern -> pattern.matcher(text)).filter(Matcher::matches).findFirst()
                .map(parts -> new Mismatch(parts.group(1), parts.group(2), parts.group(3), parts.group(4)));
    }

    /// Whether the whole values show their difference: their lines are short, they hold no RESP, and it is not in white
    /// space.
    boolean isEasyToSee() {
        int index = difference();
        return Stream.of(first, second).flatMap(String::lines).allMatch(line -> line.length() <= 2 * CONTEXT)
                && !(first + second).contains("\r")
                && Stream.of(first, second).map(Mismatch::withoutLayout)
                        .allMatch(value -> index >= value.length() || value.charAt(index) > ' ');
    }

    /// Ends with the two values, each on one line.
    String focused() {
        return opening + excerpt(withoutLayout(first)) + between + excerpt(withoutLayout(second));
    }

    private int difference() {
        return Math.max(0, Arrays.mismatch(withoutLayout(first).toCharArray(), withoutLayout(second).toCharArray()));
    }

    /// AssertJ indents a value of several lines. It also gives a long list, but not a short one, one line per element.
    private static String withoutLayout(String value) {
        String text = value.startsWith("\n  ") ? value.replace("\n  ", "\n").substring(1) : value;
        return text.startsWith("\"") ? text : text.replace(",\n    ", ", ");
    }

    private String excerpt(String value) {
        int index = difference();
        String before = escaped(value.substring(0, index));
        String after = escaped(value.substring(index));
        return (before.length() > CONTEXT ? "..." + before.substring(before.length() - CONTEXT) : before)
                + (after.length() > CONTEXT ? after.substring(0, CONTEXT) + "..." : after);
    }

    /// Many values come escaped already, so a backslash is doubled only if it could be taken for an escape of ours.
    private String escaped(String text) {
        boolean hasControlCharacter = Stream.of(first, second).map(Mismatch::withoutLayout).flatMapToInt(String::chars)
                .anyMatch(character -> character < ' ');
        return text.chars().mapToObj(character -> switch (character) {
            case '\\' -> hasControlCharacter ? "\\\\" : "\\";
            case '\r' -> "\\r";
            case '\n' -> "\\n";
            default -> character < ' ' ? "\\x%02x".formatted(character) : Character.toString(character);
        }).collect(Collectors.joining());
    }
}
