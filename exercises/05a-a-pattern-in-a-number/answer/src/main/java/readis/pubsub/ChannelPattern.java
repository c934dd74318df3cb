package readis.pubsub;

import java.util.Optional;
import readis.protocol.Bytes;

/// A compiled pattern: a bit-parallel NFA that takes one step per byte of a channel name, however many stars it has.
///
/// An *element* matches one byte: a literal, a `?` or a character class. Stars sit between elements. *State* `i` means
/// that the first `i` elements have matched. A star can end anywhere, so several states can be active at once. The active
/// set is a `long` whose bit `i` represents state `i`.
///
///     a*bc      elements  a b c     a star before element 1
///
///               states    0 -a-> 1 -b-> 2 -c-> 3
///                                ^any
///
/// Here `accepting['b']` has bit 1 set because element 1 accepts `b`, and `stars` has bit 1 set because state 1 has a
/// self-loop.
///
/// Immutable and thread-safe.
public final class ChannelPattern {

    /// A `long` holds 64 states, and there is one more state than there are elements.
    public static final int MOST_ELEMENTS = 63;

    private final long[] accepting;
    private final long stars;
    private final int size;

    /// @param accepting for each byte value from 0 to 255, the mask of elements that accept it
    /// @param stars the mask of states with a self-loop
    /// @param size the number of elements
    ChannelPattern(long[] accepting, long stars, int size) {
        this.accepting = accepting;
        this.stars = stars;
        this.size = size;
    }

    /// Compiles the pattern, or returns empty if it has more than [#MOST_ELEMENTS] elements.
    public static Optional<ChannelPattern> of(Bytes pattern) {
        return new PatternReader(pattern).read();
    }

    /// Whether the pattern matches all of `channel`.
    public boolean matches(Bytes channel) {
        long states = 1;
        for (int i = 0; i < channel.length() && states != 0; i++) {
            states = step(states, channel.at(i));
        }
        return isFinal(states);
    }

    /// Returns the states that are active after consuming `letter` from `states`.
    ///
    /// All states advance at once, without a loop or a branch.
    long step(long states, byte letter) {
        return (states & stars) | (states & accepting[letter & 0xff]) << 1;
    }

    /// Whether `states` includes the final state, in which all elements have matched.
    boolean isFinal(long states) {
        return (states >>> size & 1) != 0;
    }
}
