package readis.persistence.rdb;

import java.io.IOException;

/// These bytes are no RDB, or one that this server cannot read; the message says why.
public sealed class CorruptRdbException extends IOException permits UnsupportedRdbException {

    private static final long serialVersionUID = 1;

    CorruptRdbException(String message) {
        super(message);
    }
}
