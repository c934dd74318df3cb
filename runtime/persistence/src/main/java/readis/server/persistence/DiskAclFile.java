package readis.server.persistence;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.function.Supplier;
import readis.persistence.Disk;
import readis.persistence.FileFailure;
import readis.persistence.FileReplacement;
import readis.protocol.Bytes;
import readis.security.AclFile;
import readis.server.process.Log;

/// The ACL file on disk. A relative name is resolved against `dir`.
///
/// @param directory the folder `dir`
public record DiskAclFile(Disk disk, Supplier<Path> directory) implements AclFile {

    private static final Log LOG = Log.of(DiskAclFile.class);

    @Override
    public Bytes read(String name) throws IOException {
        try (InputStream file = disk.read(path(name))) {
            return Bytes.owning(file.readAllBytes());
        } catch (IOException failed) {
            throw new IOException(FileFailure.reason(failed), failed);
        }
    }

    /// The client gets a generic error; the cause goes to the log.
    @Override
    public void write(String name, Bytes content) throws IOException {
        try {
            FileReplacement.write(disk, path(name), content);
        } catch (IOException failed) {
            LOG.warning("Writing ACL file for ACL SAVE: {}", failed.toString());
            throw failed;
        }
    }

    private Path path(String name) {
        return directory.get().resolve(name).toAbsolutePath().normalize();
    }
}
