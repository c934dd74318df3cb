package readis.pubsub;

import java.util.Optional;
import readis.protocol.Bytes;

/// Compiles a pattern, from left to right, into the tables of a [ChannelPattern].
///
/// The syntax is that of [readis.protocol.Glob], including its edge cases.
final class PatternReader {

    private static final int BYTES = 256;

    private final Bytes pattern;
    private final long[] accepting = new long[BYTES];
    private long stars;
    private int size;
    private int position;

    PatternReader(Bytes pattern) {
        this.pattern = pattern;
    }

    /// Returns the compiled pattern, or empty if it has more than [ChannelPattern#MOST_ELEMENTS] elements. Stars do not
    /// count.
    Optional<ChannelPattern> read() {
        while (position < pattern.length()) {
            if (pattern.at(position) == '*') {
                stars |= 1L << size;
                position++;
            } else if (size == ChannelPattern.MOST_ELEMENTS) {
                return Optional.empty();
            } else {
                readElement();
                size++;
            }
        }
        return Optional.of(new ChannelPattern(accepting, stars, size));
    }

    /// Reads the element at `position`, which is not a star. Records the bytes that it accepts and advances past it.
    ///
    /// A `\` escapes the next byte; at the end of the pattern it is a literal.
    private void readElement() {
        switch (pattern.at(position)) {
            case '?' -> {
                acceptBetween(0, BYTES - 1);
                position++;
            }
            case '[' -> readClass();
            case '\\' -> {
                position = Math.min(position + 1, pattern.length() - 1);
                accept(pattern.at(position++));
            }
            default -> accept(pattern.at(position++));
        }
    }

    /// Reads the character class whose `[` is at `position`, and advances past its `]`.
    ///
    /// `[abc]` accepts any of the three bytes, `[a-c]` and `[c-a]` the range from `a` to `c`, and `[^abc]` all other
    /// bytes. `\` escapes the next byte. `[]` accepts nothing, and an unterminated class extends to the end of the
    /// pattern. A `-` at the end of the pattern is a literal; followed by any byte, even `]`, it forms a range.
    private void readClass() {
        position++;
        boolean negated = position < pattern.length() && pattern.at(position) == '^';
        position += negated ? 1 : 0;
        while (position < pattern.length() && pattern.at(position) != ']') {
            readClassElement();
        }
        position++;
        if (negated) {
            acceptTheOthers();
        }
    }

    private void readClassElement() {
        int left = pattern.length() - position;
        if (pattern.at(position) == '\\' && left >= 2) {
            accept(pattern.at(position + 1));
            position += 2;
        } else if (left >= 3 && pattern.at(position + 1) == '-') {
            acceptBetween(pattern.at(position) & 0xff, pattern.at(position + 2) & 0xff);
            position += 3;
        } else {
            accept(pattern.at(position++));
        }
    }

    /// Makes the current element accept this byte.
    private void accept(byte letter) {
        accepting[letter & 0xff] |= 1L << size;
    }

    /// Makes the current element accept an inclusive range. The bounds are from 0 to 255, in either order.
    private void acceptBetween(int one, int other) {
        for (int letter = Math.min(one, other); letter <= Math.max(one, other); letter++) {
            accepting[letter] |= 1L << size;
        }
    }

    /// Inverts the set of bytes that the current element accepts.
    private void acceptTheOthers() {
        for (int letter = 0; letter < BYTES; letter++) {
            accepting[letter] ^= 1L << size;
        }
    }
}
