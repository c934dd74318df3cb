package readis.persistence;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import readis.protocol.Bytes;

/// Replaces a file atomically: at any time, and after any crash, the complete old or new file exists (law PER-43). The new
/// file is written under a unique temporary name and deleted unless it is installed, which frees the space on a full disk.
///
/// One thread at a time.
public final class FileReplacement implements Closeable {

    /// The new file is in place but not durable: a machine crash may restore the old one.
    public static final class UnsyncedException extends IOException {
        UnsyncedException(IOException cause) {
            super(cause.getMessage(), cause);
        }
    }

    private final Disk disk;
    private final Path target;
    private final Path draft;
    private final Disk.Output output;
    private boolean installed;

    /// Starts a file that will replace or create `target`.
    public FileReplacement(Disk disk, Path target) throws IOException {
        this.disk = disk;
        this.target = target;
        draft = disk.draft(target.getParent());
        output = open();
    }

    private Disk.Output open() throws IOException {
        try {
            return disk.create(draft);
        } catch (IOException failed) {
            disk.delete(draft);
            throw failed;
        }
    }

    /// Replaces `target` with this content, keeping its permissions. Returns when the change is durable.
    public static void write(Disk disk, Path target, Bytes content) throws IOException {
        try (FileReplacement replacement = new FileReplacement(disk, target)) {
            if (disk.exists(target)) {
                disk.copyPermissions(target, replacement.draft);
            }
            replacement.output().writeAll(ByteBuffer.wrap(content.lend()));
            replacement.output().sync();
            replacement.install();
        }
    }

    /// Where the content goes.
    public Disk.Output output() {
        return output;
    }

    /// Durably moves the complete, [synced][Disk.Output#sync()] file into place.
    ///
    /// @throws UnsyncedException if it is in place but may not be durable; any other failure leaves the old file
    public void install() throws IOException {
        disk.rename(draft, target);
        installed = true;
        try {
            disk.syncDirectory(target.getParent());
        } catch (IOException failed) {
            throw new UnsyncedException(failed);
        }
    }

    @Override
    public void close() throws IOException {
        try {
            output.close();
        } finally {
            if (!installed) {
                disk.delete(draft);
            }
        }
    }
}
