package readis.persistence.aof;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import readis.persistence.Disk;
import readis.persistence.FileReplacement;
import readis.persistence.Notices;
import readis.persistence.UnrecoverableException;

/// The files of the log as they stand, and the steps by which one takes the place of another.
///
/// In every step the manifest is replaced last but for deletions. So a crash in the middle leaves the log as it was before,
/// and perhaps a file that no manifest names, which the next try writes over (law PER-21). A step that fails leaves none: on
/// a full disk it would take the room that the next try needs.
///
/// Owned by the command thread.
final class LogFiles {

    private final LogDirectory directory;
    private final AofSettings settings;
    private final Notices notices;
    private Manifest manifest = Manifest.EMPTY;
    private Optional<Path> unnamed = Optional.empty();
    /// Whether the disk may have a manifest other than `manifest`, after a replacement that could not be undone.
    private boolean isInDoubt;

    LogFiles(LogDirectory directory, AofSettings settings, Notices notices) {
        this.directory = directory;
        this.settings = settings;
        this.notices = notices;
    }

    LogDirectory directory() {
        return directory;
    }

    Manifest manifest() {
        return manifest;
    }

    /// Learns from the manifest which files there are.
    ///
    /// @throws UnrecoverableException when it makes no sense: the files may be all that is left of the data
    void read() {
        try {
            manifest = directory.exists() ? directory.manifest() : Manifest.EMPTY;
        } catch (ManifestException senseless) {
            throw hopeless(senseless.getMessage());
        } catch (UncheckedIOException unseen) {
            throw hopeless("Fatal error: can't tell which files there are: " + unseen.getCause().getMessage());
        } catch (IOException unreadable) {
            throw hopeless("Fatal error: can't open the AOF manifest file for reading: " + unreadable.getMessage());
        }
    }

    /// @throws UnrecoverableException if another server writes these files
    void claim() {
        try {
            directory.claim().take(directory.manifestFile());
        } catch (IOException taken) {
            throw hopeless("Can't start: " + taken.getMessage());
        }
    }

    private UnrecoverableException hopeless(String reason) {
        notices.warning(reason);
        return new UnrecoverableException(reason);
    }

    /// Takes over the log of an older Redis, which was one file beside the directory (Redis: `aofUpgradePrepare`). When the
    /// server crashed in the middle of this, the manifest names the file already, and it is still outside.
    void adoptOldFile() {
        Disk disk = directory.disk();
        Path oldFile = directory.oldFile();
        if (!disk.exists(oldFile) || !mayAdopt(disk)) {
            return;
        }
        try {
            directory.createIfMissing();
            Manifest wanted = Manifest.EMPTY.withOldFile(directory.prefix());
            directory.replace(wanted);
            directory.moveOldFile();
            manifest = wanted;
        } catch (IOException failed) {
            throw hopeless("Error trying to move the old AOF file %s into dir %s: %s".formatted(directory.prefix(),
                    settings.directoryName().value(), failed.getMessage()));
        }
        notices.notice("Successfully migrated an old-style AOF configuration (%s) into the AOF directory (%s)."
                .formatted(directory.prefix(), settings.directoryName().value()));
    }

    private boolean mayAdopt(Disk disk) {
        boolean adoptedHalf = manifest.increments().isEmpty()
                && manifest.base().filter(base -> base.name().equals(directory.prefix())).isPresent()
                && !disk.exists(directory.file(directory.prefix()));
        return manifest.isEmpty() || adoptedHalf;
    }

    /// Opens the last increment at the end of what it holds, or the first one.
    Disk.Output openLast() throws IOException {
        boolean isNew = manifest.increments().isEmpty();
        Manifest wanted = isNew ? manifest.withIncrement(directory.prefix()) : manifest;
        String name = wanted.increments().getLast().name();
        Path file = directory.file(name);
        Disk.Output output = directory.disk().append(file);
        if (isNew) {
            replace(wanted, output, file);
        }
        notices.notice((isNew ? "Creating" : "Opening") + " AOF incr file " + name + " on server start");
        return output;
    }

    /// Begins the next increment.
    Disk.Output openNext() throws IOException {
        Manifest wanted = manifest.withIncrement(directory.prefix());
        String name = wanted.increments().getLast().name();
        Path file = directory.file(name);
        Disk.Output output = directory.disk().create(file);
        replace(wanted, output, file);
        notices.notice("Creating AOF incr file " + name + " on background rewrite");
        return output;
    }

    private void replace(Manifest wanted, Disk.Output opened, Path file) throws IOException {
        try {
            replace(wanted, List.of(file));
        } catch (IOException failed) {
            opened.close();
            throw failed;
        }
    }

    /// Replaces the manifest. When that fails, the old one stays, and the files in `added` are deleted, which only the new
    /// one names. Should it be unknown which of the two a crash would leave, the old one is put back; if that fails too, the
    /// files of both stay.
    private void replace(Manifest wanted, List<Path> added) throws IOException {
        try {
            directory.replace(wanted);
            manifest = wanted;
            isInDoubt = false;
        } catch (IOException failed) {
            if (!(failed instanceof FileReplacement.UnsyncedException) || putBack()) {
                added.forEach(this::delete);
            }
            throw failed;
        }
    }

    private boolean putBack() {
        isInDoubt = true;
        try {
            restoreManifest();
            return true;
        } catch (IOException failed) {
            notices.warning("Can't put the AOF manifest back: " + failed.getMessage());
            return false;
        }
    }

    /// Undoes a failed replacement of the manifest, if that is still to be done. A rewrite must not begin before, because it
    /// would overwrite or delete files that the abandoned manifest names.
    void restoreManifest() throws IOException {
        if (isInDoubt && manifest.isEmpty()) {
            directory.deleteManifest();
        } else if (isInDoubt) {
            directory.replace(manifest);
        }
        isInDoubt = false;
    }

    /// Begins an increment that no manifest names until there is a base for it.
    Disk.Output openUnnamed() throws IOException {
        Path file = directory.draft();
        unnamed = Optional.of(file);
        notices.notice("Creating AOF incr file " + file.getFileName() + " on background rewrite");
        try {
            return directory.disk().create(file);
        } catch (IOException failed) {
            deleteUnnamed();
            throw failed;
        }
    }

    void deleteUnnamed() {
        unnamed.ifPresent(this::delete);
        unnamed = Optional.empty();
    }

    /// Deletes the files that killed processes have left unfinished. To fail is no harm: the next start tries again.
    void deleteAbandonedDrafts() {
        try {
            directory.deleteAbandonedDrafts();
        } catch (IOException failed) {
            notices.warning("Can't delete temporary files: " + failed.getMessage());
        }
    }

    /// The file that is to be the next base.
    ///
    /// @param form `rdb` or `aof`
    Path nextBase(String form) {
        return base(manifest.withBase(directory.prefix(), form));
    }

    private Path base(Manifest of) {
        return directory.file(of.base().orElseThrow().name());
    }

    /// Deletes `file` if it is there. False when it stays.
    boolean delete(Path file) {
        try {
            directory.disk().delete(file);
            return true;
        } catch (IOException failed) {
            notices.warning("Can't delete " + file + ": " + failed.getMessage());
            return false;
        }
    }

    /// Lets the log begin with the [next base][#nextBase], which is complete and synced.
    ///
    /// @param kept how many increments go on after it
    /// @param withUnnamed whether the unnamed increment is the one that does, and gets its name
    void installBase(String form, int kept, boolean withUnnamed) throws IOException {
        Manifest wanted = manifest.withBase(directory.prefix(), form).keepingIncrements(withUnnamed ? 0 : kept);
        if (withUnnamed) {
            Manifest withIncrement = wanted.withIncrement(directory.prefix());
            replace(withIncrement, List.of(base(wanted), nameUnnamed(withIncrement)));
        } else {
            replace(wanted, List.of(base(wanted)));
        }
    }

    /// Gives the unnamed increment the name that it has in `wanted`.
    private Path nameUnnamed(Manifest wanted) throws IOException {
        Path increment = directory.file(wanted.increments().getLast().name());
        try {
            directory.disk().rename(unnamed.orElseThrow(), increment);
            unnamed = Optional.empty();
            return increment;
        } catch (IOException failed) {
            delete(base(wanted));
            throw failed;
        }
    }

    /// How many bytes the base has.
    long baseSize() throws IOException {
        return manifest.base().isEmpty() ? 0 : size(manifest.base().get());
    }

    /// How many bytes the last increment has.
    long lastSize() throws IOException {
        return size(manifest.increments().getLast());
    }

    /// How many bytes all files together have that are to be read.
    long totalSize() throws IOException {
        return directory.size(manifest);
    }

    long size(LogFile file) throws IOException {
        return directory.disk().size(directory.file(file.name()));
    }

    /// Deletes what nobody needs any more. What cannot be deleted stays in the manifest, so that the next rewrite or start
    /// tries again.
    void deleteHistory() {
        if (manifest.history().isEmpty() || settings.keepingHistory().value()) {
            return;
        }
        List<LogFile> kept = manifest.history().stream().filter(file -> !delete(directory.file(file.name()))).toList();
        try {
            replace(manifest.withHistory(kept), List.of());
        } catch (IOException failed) {
            notices.warning("Can't remove the history files from the AOF manifest: " + failed.getMessage());
        }
    }
}
