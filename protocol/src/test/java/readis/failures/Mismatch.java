package readis.failures;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Shortens AssertJ's "expected ... but was ..." to the place where two long values first differ.
final class Mismatch {

    private static final Pattern MESSAGE = Pattern.compile("(?s)(.*?)expected: (.*?)\\R but was: (.*)");
    /// The characters that are shown on each side of the difference.
    private static final int CONTEXT = 50;
    private static final int MAX_LINES = 9;

    private Mismatch() {
    }

    /// Returns any other message unchanged.
    static String focused(String message) {
        Matcher parts = MESSAGE.matcher(message);
        if (!parts.matches()) {
            return message;
        }
        String expected = parts.group(2);
        String actual = parts.group(3);
        if (fits(expected) && fits(actual)) {
            return message;
        }
        int difference = Arrays.mismatch(expected.toCharArray(), actual.toCharArray());
        return parts.group(1) + "expected: " + around(difference, expected) + "\n but was: " + around(difference, actual);
    }

    private static boolean fits(String value) {
        return value.lines().count() <= MAX_LINES && value.lines().allMatch(line -> line.length() <= 2 * CONTEXT);
    }

    private static String around(int index, String value) {
        int from = Math.max(0, index - CONTEXT);
        int to = Math.min(value.length(), from + 2 * CONTEXT);
        return (from > 0 ? "..." : "") + value.substring(from, to) + (to < value.length() ? "..." : "");
    }
}
