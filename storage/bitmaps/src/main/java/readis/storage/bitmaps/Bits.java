package readis.storage.bitmaps;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import readis.storage.strings.RawString;
import readis.storage.strings.StringValue;

/// A string seen as a row of bits: bit 0 is the highest bit of the first byte, bit 8 the highest of the second.
///
/// Bits past the end read as zeros. [#word] reads up to 64 bits at once, and counting and searching go at least eight
/// bytes at a time (Redis: `redisPopcount`, `redisBitpos`).
final class Bits {

    /// Nothing but the endless zeros.
    static final Bits NONE = new Bits(new byte[0], 0);

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final byte[] array;
    private final int length;

    private Bits(byte[] array, int length) {
        this.array = array;
        this.length = length;
    }

    /// The bits of `string`, as long as it stays as it is.
    static Bits of(StringValue string) {
        return new Bits(string.lend(), string.length());
    }

    /// How many bytes there are before the endless zeros.
    int bytes() {
        return length;
    }

    /// The array itself, which must not be changed. Only its first [#bytes()] belong to the string.
    byte[] lend() {
        return array;
    }

    /// How many bits are set from `from` (inclusive) to `to` (exclusive), which must not be beyond the end.
    long count(long from, long to) {
        if (from >= to) {
            return 0;
        }
        int firstWord = (int) (from / Long.SIZE);
        int lastWord = (int) (to / Long.SIZE);
        long count = 0;
        for (int word = firstWord; word < lastWord; word++) {
            count += Long.bitCount((long) LONGS.get(array, word * Long.BYTES));
        }
        return count - countInWordBefore(from) + countInWordBefore(to);
    }

    /// How many bits are set between the last multiple of 64 and `position`.
    private int countInWordBefore(long position) {
        int width = (int) (position % Long.SIZE);
        return width == 0 ? 0 : Long.bitCount(word(position - width, width));
    }

    /// The place of the first bit that is as `wanted`, from `from` (inclusive) to `to` (exclusive), or -1.
    long first(boolean wanted, long from, long to) {
        int width;
        for (long position = from; position < to; position += width) {
            width = step(position, to);
            long word = word(position, width);
            long found = wanted ? word : ~word & -1L >>> Long.SIZE - width;
            if (found != 0) {
                return position + Long.numberOfLeadingZeros(found) - (Long.SIZE - width);
            }
            if (width == Long.SIZE) {
                position += repeated(position + width, to);
            }
        }
        return -1;
    }

    /// How many bits from `position` on, in whole bytes before `to`, only repeat the byte before `position`. It compares
    /// the string with itself, shifted by one byte, which the JDK does with vector instructions.
    private long repeated(long position, long to) {
        int end = (int) Math.min(to / Byte.SIZE, length);
        if (position / Byte.SIZE >= end) {
            return 0;
        }
        int at = (int) (position / Byte.SIZE);
        int differing = Arrays.mismatch(array, at - 1, end - 1, array, at, end);
        return (long) Byte.SIZE * (differing < 0 ? end - at : differing);
    }

    /// How many bits to take at `position`, so that the next position is a multiple of 64 or the end.
    private static int step(long position, long to) {
        return (int) Math.min(Long.SIZE - position % Long.SIZE, to - position);
    }

    /// The `width` bits (1 to 64) from `offset` on as one number; the first of them is its highest bit.
    long word(long offset, int width) {
        long at = offset >>> 3;
        int shift = (int) (offset & 7);
        long bits = eightBytes(at);
        if (shift > 0) {
            bits = bits << shift | oneByte(at + Long.BYTES) >>> Byte.SIZE - shift;
        }
        return bits >>> Long.SIZE - width;
    }

    /// Eight bytes at once, the first of them the highest; those behind the end are zeros.
    private long eightBytes(long at) {
        if (at + Long.BYTES <= length) {
            return (long) LONGS.get(array, (int) at);
        }
        long bits = 0;
        for (int i = 0; i < Long.BYTES; i++) {
            bits = bits << Byte.SIZE | oneByte(at + i);
        }
        return bits;
    }

    int oneByte(long at) {
        return at < length ? array[(int) at] & 0xff : 0;
    }

    /// Writes the lowest `width` bits of `word` to `target`, which is long enough, from `offset` on.
    static void write(RawString target, long offset, int width, long word) {
        int left = width;
        for (long position = offset; left > 0;) {
            int at = (int) (position >>> 3);
            int room = Byte.SIZE - (int) (position & 7);
            int taken = Math.min(room, left);
            left -= taken;
            int mask = (1 << taken) - 1 << room - taken;
            int part = (int) (word >>> left) << room - taken & mask;
            target.put(at, (byte) (target.at(at) & ~mask | part));
            position += taken;
        }
    }
}
