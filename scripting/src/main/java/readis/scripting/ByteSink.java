package readis.scripting;

import java.nio.ByteOrder;
import java.util.Arrays;
import readis.protocol.Bytes;

/// Bytes that come together one after the other, with numbers of a few bytes among them.
/// There is an end to what a script can gather here.
final class ByteSink {

    private static final int MOST = 512 << 20;
    private static final int FIRST_CAPACITY = 32;

    private final long most;
    private byte[] bytes = new byte[FIRST_CAPACITY];
    private int length;

    /// @param limit how many bytes there may be; 0 for as many as are sensible
    ByteSink(long limit) {
        most = limit > 0 ? Math.min(limit, MOST) : MOST;
    }

    ByteSink add(int value) {
        makeRoomFor(1);
        bytes[length++] = (byte) value;
        return this;
    }

    ByteSink add(Bytes text) {
        makeRoomFor(text.length());
        System.arraycopy(text.lend(), 0, bytes, length, text.length());
        length += text.length();
        return this;
    }

    ByteSink add(String text) {
        return add(Bytes.ofLatin1(text));
    }

    /// The lowest `size` bytes of `value`; what is above 8 bytes is 0.
    ByteSink add(long value, int size, ByteOrder order) {
        makeRoomFor(size);
        for (int i = 0; i < size; i++) {
            int place = order == ByteOrder.LITTLE_ENDIAN ? i : size - 1 - i;
            bytes[length++] = place < Long.BYTES ? (byte) (value >>> 8 * place) : 0;
        }
        return this;
    }

    private void makeRoomFor(int count) {
        long needed = (long) length + count;
        if (needed > most) {
            throw LuaError.placed("not enough memory");
        }
        if (needed > bytes.length) {
            bytes = Arrays.copyOf(bytes, (int) Math.clamp(2L * bytes.length, needed, most));
        }
    }

    int size() {
        return length;
    }

    Bytes content() {
        return Bytes.owning(Arrays.copyOf(bytes, length));
    }

    /// The number in `size` bytes of `source` from `from` on; of more than 8 bytes the lowest count.
    static long number(Bytes source, int from, int size, ByteOrder order) {
        long number = 0;
        for (int i = 0; i < size; i++) {
            int place = order == ByteOrder.LITTLE_ENDIAN ? size - 1 - i : i;
            number = number << 8 | source.at(from + place) & 0xFF;
        }
        return number;
    }

    /// A double of all 64 bits of `number`, seen as unsigned.
    static double unsigned(long number) {
        return number >= 0 ? number : (number >>> 1 | number & 1) * 2.0;
    }

}
