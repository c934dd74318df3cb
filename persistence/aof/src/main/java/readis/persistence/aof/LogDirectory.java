package readis.persistence.aof;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.function.Supplier;
import readis.persistence.Disk;
import readis.persistence.FileClaim;
import readis.persistence.FileReplacement;
import readis.protocol.Bytes;

/// The directory in which the files of the log stand, and its [Manifest].
///
/// Owned by the command thread.
final class LogDirectory {

    private final Disk disk;
    private final Supplier<Path> parent;
    private final AofSettings settings;
    private final FileClaim claim;

    /// @param parent where the server keeps its files
    LogDirectory(Disk disk, Supplier<Path> parent, AofSettings settings) {
        this.disk = disk;
        this.parent = parent;
        this.settings = settings;
        claim = new FileClaim(disk);
    }

    Disk disk() {
        return disk;
    }

    /// What the names of all files begin with.
    String prefix() {
        return settings.fileName().value();
    }

    Path path() {
        return parent.get().resolve(settings.directoryName().value());
    }

    /// The file of the log that has this name.
    Path file(String name) {
        return path().resolve(name);
    }

    /// Where the log of an older Redis would be, which was one file.
    Path oldFile() {
        return parent.get().resolve(prefix());
    }

    Path manifestFile() {
        return file(prefix() + ".manifest");
    }

    boolean exists() {
        return disk.exists(path());
    }

    FileClaim claim() {
        return claim;
    }

    /// Makes the directory unless it is there, lets its name survive a crash, and claims the manifest.
    ///
    /// @throws IOException also if another server writes this AOF
    void createIfMissing() throws IOException {
        if (!exists()) {
            disk.createDirectory(path());
            disk.syncDirectory(parent.get());
        }
        claim.take(manifestFile());
    }

    /// The manifest; an empty one where there is no file.
    ///
    /// @throws ManifestException when the file is no manifest
    Manifest manifest() throws IOException, ManifestException {
        if (!disk.exists(manifestFile())) {
            return Manifest.EMPTY;
        }
        try (InputStream input = disk.read(manifestFile())) {
            return Manifest.parse(Bytes.owning(input.readAllBytes()));
        }
    }

    /// Puts `manifest` in the place of the one that was there. Whatever happens meanwhile, one of the two is there
    /// afterwards, and whole (law PER-21).
    ///
    /// @throws FileReplacement.UnsyncedException when a crash may bring the old one back; after any other failure it is
    ///     there
    void replace(Manifest manifest) throws IOException {
        FileReplacement.write(disk, manifestFile(), manifest.text());
    }

    /// Durably deletes the manifest, which leaves no AOF.
    void deleteManifest() throws IOException {
        disk.delete(manifestFile());
        disk.syncDirectory(path());
    }

    /// Deletes what processes that were killed have left, here and where the server keeps its files.
    void deleteAbandonedDrafts() throws IOException {
        disk.deleteAbandonedDrafts(parent.get());
        if (exists()) {
            disk.deleteAbandonedDrafts(path());
        }
    }

    /// A name for a file that the manifest does not name yet.
    Path draft() throws IOException {
        return disk.draft(path());
    }

    /// How many bytes the files of `manifest` have that are to be read.
    ///
    /// @throws IOException when one is missing
    long size(Manifest manifest) throws IOException {
        long size = 0;
        for (LogFile file : manifest.files()) {
            size += disk.size(file(file.name()));
        }
        return size;
    }

    /// Puts the one file of an older Redis among the files of the log, for which `manifest` has been replaced already.
    void moveOldFile() throws IOException {
        disk.rename(oldFile(), file(prefix()));
        disk.syncDirectory(path());
        disk.syncDirectory(parent.get());
    }
}
