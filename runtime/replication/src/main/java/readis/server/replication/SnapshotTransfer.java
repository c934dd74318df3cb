package readis.server.replication;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/// A file with a snapshot on its way to one replica.
final class SnapshotTransfer {

    private static final int PIECE = 256 * 1024;

    private final InputStream file;

    SnapshotTransfer(InputStream file) {
        this.file = file;
    }

    /// The next piece; nothing at the end.
    ByteBuffer next() throws IOException {
        return ByteBuffer.wrap(file.readNBytes(PIECE));
    }

    void close() {
        try {
            file.close();
        } catch (IOException ignored) {
            // nothing was written
        }
    }
}
