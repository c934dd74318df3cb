package readis.sentinel;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the integer at the start of a text, as Redis does with C's `atoi` in INFO replies, hellos and `sentinel.conf`.
/// The result is 0 if there is no such integer or if it does not fit into a `long`.
final class LenientNumbers {

    private static final Pattern INTEGER = Pattern.compile("[-+]?[0-9]+");

    private LenientNumbers() {
    }

    static long toLong(String text) {
        Matcher integer = INTEGER.matcher(text);
        try {
            return integer.lookingAt() ? Long.parseLong(integer.group()) : 0;
        } catch (NumberFormatException overflow) {
            return 0;
        }
    }

    /// Saturates, so that a huge number cannot wrap around to a valid port or quorum.
    static int toInt(String text) {
        return Math.clamp(toLong(text), Integer.MIN_VALUE, Integer.MAX_VALUE);
    }
}
