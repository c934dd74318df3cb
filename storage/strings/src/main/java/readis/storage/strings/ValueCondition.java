package readis.storage.strings;

import com.dynatrace.hash4j.hashing.Hashing;
import java.util.HexFormat;
import java.util.Optional;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.command.CommandException;

/// The "compare" of compare-and-set and compare-and-delete: a test of a string's current value.
///
/// @param operand a value, or the [digest][#digest] of one, which saves sending a long value twice
record ValueCondition(Operator operator, Bytes operand) {

    static final String SYNTAX = "IFEQ ifeq-value@8.4.0 | IFNE ifne-value@8.4.0 | IFDEQ ifdeq-digest@8.4.0"
            + " | IFDNE ifdne-digest@8.4.0";

    private static final int DIGEST_LENGTH = 16;
    private static final Reply.Error BAD_DIGEST = Reply.error("ERR must be exactly 16 hexadecimal characters");

    enum Operator {
        IFEQ, IFNE, IFDEQ, IFDNE;

        static Optional<Operator> named(Bytes word) {
            for (Operator operator : values()) {
                if (word.equalsIgnoreCase(operator.name())) {
                    return Optional.of(operator);
                }
            }
            return Optional.empty();
        }
    }

    /// The 64-bit XXH3 hash of `value`, in hexadecimal. Clients compute it too, so no other hash function would do.
    static String digest(StringValue value) {
        return HexFormat.of().toHexDigits(Hashing.xxh3_64().hashBytesToLong(value.bytes().lend()));
    }

    /// A missing key differs from every value.
    boolean holdsFor(Optional<StringValue> current) {
        return switch (operator) {
            case IFEQ -> current.filter(this::hasValue).isPresent();
            case IFNE -> current.filter(this::hasValue).isEmpty();
            case IFDEQ -> current.filter(this::hasDigest).isPresent();
            case IFDNE -> current.filter(this::hasDigest).isEmpty();
        };
    }

    private boolean hasValue(StringValue value) {
        return value.bytes().equals(operand);
    }

    private boolean hasDigest(StringValue value) {
        if (operand.length() != DIGEST_LENGTH) {
            throw new CommandException(BAD_DIGEST);
        }
        return operand.equalsIgnoreCase(digest(value));
    }
}
