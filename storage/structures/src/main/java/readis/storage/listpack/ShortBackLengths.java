package readis.storage.listpack;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Converts a listpack of Redis 8.8 or Valkey 9.1 to the form of Redis 7.2, the only one that [Listpack] can traverse.
///
/// They differ in the back-length of an entry of 2^14 - 1, 2^21 - 1 or 2^28 - 1 bytes, for which Redis 7.2 uses one byte
/// more than necessary:
///
///     16383 in Redis 7.2:  00 ff ff
///     16383 in Redis 8.8:     7f ff
final class ShortBackLengths {

    private static final Set<Long> AFFECTED_LENGTHS = Set.of((1L << 14) - 1, (1L << 21) - 1, (1L << 28) - 1);
    private static final byte SHORT_START = 0x7F;
    private static final byte[] LONG_START = {0, (byte) 0xFF};

    private ShortBackLengths() {
    }

    /// `source` with each short back-length widened. Any other fault remains, so the caller must validate the result.
    static byte[] widen(byte[] source, int firstEntry) {
        List<Integer> offsets = find(source, firstEntry);
        if (offsets.isEmpty()) {
            return source;
        }
        ByteBuffer widened = ByteBuffer.allocate(source.length + offsets.size()).order(ByteOrder.LITTLE_ENDIAN);
        int from = 0;
        for (int offset : offsets) {
            widened.put(source, from, offset - from).put(LONG_START);
            from = offset + 1;
        }
        widened.put(source, from, source.length - from);
        int totalBytes = widened.getInt(0);
        return widened.putInt(0, totalBytes + offsets.size()).array();
    }

    /// The offsets at which short back-lengths begin.
    private static List<Integer> find(byte[] source, int firstEntry) {
        List<Integer> offsets = new ArrayList<>();
        int entry = firstEntry;
        // An entry's first byte may be followed by a 32-bit length.
        while (source.length - entry > Integer.BYTES) {
            long length = EntryFormat.length(source, entry);
            if (length >= source.length - entry) {
                break;
            }
            int back = entry + (int) length;
            entry = back + EntryFormat.backLength((int) length);
            if (source[back] == SHORT_START && AFFECTED_LENGTHS.contains(length)) {
                offsets.add(back);
                entry--;
            }
        }
        return offsets;
    }
}
