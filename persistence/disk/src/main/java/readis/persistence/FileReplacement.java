package readis.persistence;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import readis.protocol.Bytes;

/// A file that takes the place of another one when it is complete: at any moment, and after any crash, the old file or the
/// new one is there, whole (law PER-43). It is written under a name that nothing else has, and deleted unless it gets as far
/// as being installed, so that a disk that was full has the room again.
///
/// One thread at a time.
public final class FileReplacement implements Closeable {

    /// The new file is in its place, but a crash of the machine may bring the old one back.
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

    /// Begins a file that is to replace `target`, or to be the first of that name.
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

    /// Replaces `target` by a file with this content and the same permissions, and returns when that would survive a crash
    /// of the machine.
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

    /// Puts the file, which is complete and [synced][Disk.Output#sync()], in its place for good.
    ///
    /// @throws UnsyncedException when it is there, but perhaps not for good; after any other failure the old one is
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
