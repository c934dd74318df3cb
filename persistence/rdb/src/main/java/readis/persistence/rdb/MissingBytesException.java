package readis.persistence.rdb;

import java.io.IOException;

/// Thrown when a read of an [IncomingSnapshot] needs bytes that have not arrived yet.
public final class MissingBytesException extends IOException {

    MissingBytesException() {
        super("the rest of the snapshot has not arrived yet");
    }
}
