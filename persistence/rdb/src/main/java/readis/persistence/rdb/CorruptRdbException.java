package readis.persistence.rdb;

import java.io.IOException;
import readis.protocol.Bytes;

/// These bytes are no RDB, or one that this server cannot read; the message says why.
public sealed class CorruptRdbException extends IOException permits UnsupportedRdbException {

    private static final long serialVersionUID = 1;
    private static final int LONGEST_KEY_SHOWN = 512;

    CorruptRdbException(String message) {
        super(message);
    }

    /// The same failure, naming the key that caused it.
    CorruptRdbException forKey(Bytes key, long database) {
        return new CorruptRdbException("Cannot load key %s in database %s: %s"
                .formatted(ValueWalk.shown(key, LONGEST_KEY_SHOWN), database, getMessage()));
    }
}
