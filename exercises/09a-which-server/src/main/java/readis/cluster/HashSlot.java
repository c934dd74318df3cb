package readis.cluster;

import java.util.stream.IntStream;
import readis.protocol.Bytes;

/// Maps a key to its hash slot: `CRC16(key) mod 16384` (Redis: `keyHashSlot`, `crc16`).
///
/// If the key contains a *hash tag*, a non-empty text between its first `{` and the next `}`, only the tag is hashed. So
/// `{ann}:cart` and `{ann}:orders` share a slot, and one command may use both.
public final class HashSlot {

    /// The number of slots.
    public static final int COUNT = 16_384;

    private static final int POLYNOMIAL = 0x1021;
    /// The CRC of each single byte.
    private static final int[] TABLE = IntStream.range(0, 256).map(HashSlot::crcOfByte).toArray();

    private HashSlot() {
    }

    /// The slot of `key`.
    public static int of(Bytes key) {
        throw new UnsupportedOperationException("09a task 1: A key has a slot");
    }

    private static int indexOf(char wanted, byte[] bytes, int from) {
        for (int i = from; i < bytes.length; i++) {
            if (bytes[i] == wanted) {
                return i;
            }
        }
        return -1;
    }

    /// CRC16/XMODEM of bytes[from, to), with one table lookup per byte.
    private static int checksum(byte[] bytes, int from, int to) {
        throw new UnsupportedOperationException("09a task 1: A key has a slot");
    }

    /// Eight steps of polynomial long division.
    private static int crcOfByte(int value) {
        int crc = value << 8;
        for (int bit = 0; bit < Byte.SIZE; bit++) {
            crc = (crc << 1) ^ ((crc & 0x8000) == 0 ? 0 : POLYNOMIAL);
        }
        return crc & 0xFFFF;
    }
}
