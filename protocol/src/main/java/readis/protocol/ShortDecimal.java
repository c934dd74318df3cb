package readis.protocol;

import java.util.OptionalDouble;

/// Parses the usual form of a score, several times faster than `Double.parseDouble` and with the same result: up to 18
/// significant digits, an optional point, and an optional exponent of one digit. [Doubles] handles all other forms.
final class ShortDecimal {

    private static final long LARGEST_EXACT = 1L << 53;
    /// A `long` below this has room for one more digit.
    private static final long FULL = 100_000_000_000_000_000L;
    private static final double[] POWERS_OF_TEN =
            {1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15, 1e16, 1e17, 1e18, 1e19};

    private ShortDecimal() {
    }

    /// The double nearest to `text`, or empty if `text` has any other form.
    static OptionalDouble parse(Bytes text) {
        int exponent = shortExponent(text);
        int length = exponent == 0 ? text.length() : text.length() - "e+1".length();
        boolean signed = length > 0 && (text.at(0) == '-' || text.at(0) == '+');
        int digits = 0;
        int point = -1;
        long sum = 0;
        for (int i = signed ? 1 : 0; i < length; i++) {
            int digit = text.at(i) - '0';
            if (digit >= 0 && digit <= 9 && sum < FULL) {
                sum = sum * 10 + digit;
                digits++;
            } else if (text.at(i) == '.' && point < 0) {
                point = digits;
            } else {
                return OptionalDouble.empty();
            }
        }
        int decimals = (point < 0 ? 0 : digits - point) - exponent;
        if (digits == 0 || decimals < 0 || decimals >= POWERS_OF_TEN.length) {
            return OptionalDouble.empty();
        }
        double number = quotient(sum, POWERS_OF_TEN[decimals]);
        return OptionalDouble.of(signed && text.at(0) == '-' ? -number : number);
    }

    /// The exponent at the end of `text` if it has a sign and one digit, as in `1.23451234567e+4`; otherwise 0.
    private static int shortExponent(Bytes text) {
        int last = text.length() - 1;
        if (last < 2 || text.at(last - 2) != 'e' || text.at(last) < '0' || text.at(last) > '9') {
            return 0;
        }
        int digit = text.at(last) - '0';
        return text.at(last - 1) == '+' ? digit : text.at(last - 1) == '-' ? -digit : 0;
    }

    /// The double nearest to `digits / powerOfTen`. Above 2^53 the conversion of `digits` rounds too, so the first estimate
    /// is corrected by its remainder, which `fma` computes exactly. The correction errs by less than 2^-50 of the last
    /// bit, and a quotient that is not a tie is at least 5^-19 / 2 of that bit away from one: the sum rounds correctly.
    private static double quotient(long digits, double powerOfTen) {
        double rounded = (double) digits;
        double estimate = rounded / powerOfTen;
        if (digits <= LARGEST_EXACT) {
            // Without the processor's instruction, `fma` is computed with BigDecimal.
            return estimate;
        }
        double remainder = Math.fma(-estimate, powerOfTen, rounded) + (double) (digits - (long) rounded);
        return estimate + remainder / powerOfTen;
    }
}
