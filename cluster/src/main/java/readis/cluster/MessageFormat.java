package readis.cluster;

import java.util.Optional;
import java.util.stream.Stream;

/// The constants of the wire format. Sizes are in bytes.
final class MessageFormat {

    static final int SIGNATURE = 'R' << 24 | 'C' << 16 | 'm' << 8 | 'b';
    static final int VERSION = 1;
    static final int HEADER = 2256;
    static final int NAME = 40;
    static final int ADDRESS = 46;
    static final int SLOTS = HashSlot.COUNT / Byte.SIZE;
    static final int RESERVED = 30;
    static final int GOSSIP_ENTRY = 104;
    static final int CLAIM = Long.BYTES + NAME + SLOTS;
    /// The module's number, the length and the kind.
    static final int MODULE_HEADER = Long.BYTES + Integer.BYTES + 1;
    /// The length, the kind and two reserved bytes.
    static final int EXTENSION_HEADER = 8;

    static final int PAUSED = 1;
    static final int FORCE_ACK = 1 << 1;
    static final int HAS_EXTENSIONS = 1 << 2;

    /// The kinds of extensions, with their numbers.
    enum Extension {
        HOST_NAME(0),
        NICKNAME(1),
        FORGOTTEN_NODE(2),
        SHARD_ID(3);

        private final int number;

        Extension(int number) {
            this.number = number;
        }

        static Optional<Extension> of(int number) {
            return Stream.of(values()).filter(kind -> kind.number == number).findFirst();
        }

        int number() {
            return number;
        }
    }

    private MessageFormat() {
    }

    /// Rounds up to a multiple of 8.
    static int padded(int size) {
        return (size + Long.BYTES - 1) / Long.BYTES * Long.BYTES;
    }
}
