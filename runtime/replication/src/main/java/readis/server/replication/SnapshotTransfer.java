package readis.server.replication;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

/// An RDB file that is being sent to one replica.
final class SnapshotTransfer {

    private static final int PIECE = 256 * 1024;

    private final InputStream file;

    SnapshotTransfer(InputStream file) {
        this.file = file;
    }

    /// The next piece, which is empty at the end of the file.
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
