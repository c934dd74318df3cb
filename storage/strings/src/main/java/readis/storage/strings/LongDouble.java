package readis.storage.strings;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import readis.protocol.Bytes;

/// The arithmetic of C's `long double` on x86: numbers with 64 significant bits, in which INCRBYFLOAT adds.
///
/// Java's `double` has 53, and a counter that was incremented by Redis to `0.3` would become `0.30000000000000004`. So
/// each step is computed exactly, and rounded to 64 bits where the processor would round: when a text is read and when a
/// sum is formed.
///
/// @param significand the signed bits of the number, which is `significand * 2^exponent`
/// @param exponent the power of 2 of its last bit
public record LongDouble(BigInteger significand, int exponent) {

    private static final int SIGNIFICANT_BITS = 64;
    private static final int DECIMALS = 17;
    private static final int LONGEST_TEXT = 5 * 1024;
    private static final int LARGEST_EXPONENT = 4932;
    private static final int SMALLEST_EXPONENT = -4951;
    private static final BigInteger DECIMAL_UNITS = BigInteger.TEN.pow(DECIMALS);
    private static final LongDouble ZERO = new LongDouble(BigInteger.ZERO, 0);
    /// `++` and `*+` never give digits back, so a failing match takes linear time.
    private static final Pattern DECIMAL = Pattern.compile("[+-]?([0-9]++\\.?[0-9]*|\\.[0-9]+)([eE][+-]?[0-9]{1,9})?");
    private static final Pattern HEXADECIMAL = Pattern.compile(
            "([+-]?)0[xX](?=\\.?[0-9a-fA-F])([0-9a-fA-F]*+)\\.?([0-9a-fA-F]*)(?:[pP]([+-]?[0-9]{1,9}))?");
    private static final int LARGEST_BINARY_EXPONENT = 16384;
    private static final int SMALLEST_BINARY_EXPONENT = -16445;
    private static final Pattern INFINITE = Pattern.compile("[+-]?inf(inity)?", Pattern.CASE_INSENSITIVE);

    /// Whether `text` spells infinity, of either sign.
    public static boolean isInfinite(Bytes text) {
        return INFINITE.matcher(text.toLatin1()).matches();
    }

    /// The number that `text` spells, rounded to 64 bits; empty when it spells none that is finite and within range.
    public static Optional<LongDouble> parse(Bytes text) {
        String spelled = text.toLatin1();
        if (text.length() >= LONGEST_TEXT || !DECIMAL.matcher(spelled).matches()) {
            Matcher hexadecimal = HEXADECIMAL.matcher(spelled);
            return text.length() < LONGEST_TEXT && hexadecimal.matches() ? hexadecimal(hexadecimal) : Optional.empty();
        }
        BigDecimal exact = new BigDecimal(spelled);
        if (exact.signum() == 0) {
            return Optional.of(ZERO);
        }
        long exponent = (long) exact.precision() - exact.scale() - 1;
        if (exponent > LARGEST_EXPONENT || exponent < SMALLEST_EXPONENT) {
            return Optional.empty();
        }
        BigInteger factor = BigInteger.TEN.pow(Math.abs(exact.scale()));
        return exact.scale() > 0 ? quotient(exact.unscaledValue(), factor)
                : nearest(exact.unscaledValue().multiply(factor), 0);
    }

    /// Divides to more than 64 bits, and appends one that is set if there is a remainder (the sticky bit), so that a
    /// quotient just beyond a tie does not round like the tie.
    private static Optional<LongDouble> quotient(BigInteger dividend, BigInteger divisor) {
        int shift = Math.max(0, SIGNIFICANT_BITS + 2 + divisor.bitLength() - dividend.bitLength());
        BigInteger[] division = dividend.shiftLeft(shift).divideAndRemainder(divisor);
        return nearest(division[0].shiftLeft(1).add(BigInteger.valueOf(division[1].signum())), -shift - 1);
    }

    /// `0x1.8p3`: sixteenths stand behind the point, and the exponent is one of 2.
    private static Optional<LongDouble> hexadecimal(Matcher parts) {
        BigInteger digits = new BigInteger(parts.group(1) + parts.group(2) + parts.group(3), 16);
        int power = (parts.group(4) == null ? 0 : Integer.parseInt(parts.group(4))) - 4 * parts.group(3).length();
        return nearest(digits, power);
    }

    /// The sum, rounded to 64 bits; empty when it is too large to be a number.
    public static Optional<LongDouble> add(LongDouble one, LongDouble other) {
        int exponent = Math.min(one.exponent, other.exponent);
        BigInteger sum = one.significand.shiftLeft(one.exponent - exponent)
                .add(other.significand.shiftLeft(other.exponent - exponent));
        return Optional.of(round(sum, exponent)).filter(LongDouble::isFinite);
    }

    /// The number with at most 17 decimals and without zeros at the end (Redis: `ld2string` for humans).
    public static Bytes format(LongDouble number) {
        BigInteger units = shiftRight(number.significand.multiply(DECIMAL_UNITS), -number.exponent);
        String text = new BigDecimal(units, DECIMALS).toPlainString();
        int end = text.length();
        while (text.charAt(end - 1) == '0') {
            end--;
        }
        return Bytes.ofLatin1(text.substring(0, text.charAt(end - 1) == '.' ? end - 1 : end));
    }

    /// `bits * 2^exponent` rounded to 64 bits. Empty if it overflows, or if it underflows to 0, which Redis refuses: up to
    /// half of the smallest subnormal number.
    private static Optional<LongDouble> nearest(BigInteger bits, int exponent) {
        boolean underflows = bits.signum() != 0 && exponent < SMALLEST_BINARY_EXPONENT
                && shiftRight(bits, SMALLEST_BINARY_EXPONENT - exponent).signum() == 0;
        return underflows ? Optional.empty() : Optional.of(round(bits, exponent)).filter(LongDouble::isFinite);
    }

    private boolean isFinite() {
        return significand.abs().bitLength() + exponent <= LARGEST_BINARY_EXPONENT;
    }

    /// The number with 64 significant bits that is nearest to `bits * 2^exponent`.
    private static LongDouble round(BigInteger bits, int exponent) {
        int excess = Math.max(0, bits.abs().bitLength() - SIGNIFICANT_BITS);
        return bits.signum() == 0 ? ZERO : new LongDouble(shiftRight(bits, excess), exponent + excess);
    }

    /// The integer nearest to `bits / 2^count`; of two equally near, the even one. `count` may be negative.
    private static BigInteger shiftRight(BigInteger bits, int count) {
        BigInteger floor = bits.shiftRight(count);
        boolean roundsUp = count > 0 && bits.testBit(count - 1) && (floor.testBit(0) || bits.getLowestSetBit() < count - 1);
        return roundsUp ? floor.add(BigInteger.ONE) : floor;
    }
}
