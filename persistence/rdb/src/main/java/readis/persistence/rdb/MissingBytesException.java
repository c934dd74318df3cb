package readis.persistence.rdb;

import java.io.IOException;

/// More of an [IncomingSnapshot] was wanted than has come so far.
public final class MissingBytesException extends IOException {

    MissingBytesException() {
        super("the rest is still to come");
    }
}
