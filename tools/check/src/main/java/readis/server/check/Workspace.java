package readis.server.check;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import readis.report.ClassEntry;

/// A copy of a submission to run in, so that a program that writes files leaves the submission as it was.
final class Workspace {

    private static final long MAX_BYTES = 512 << 20;
    private static final int MAX_ENTRIES = 100_000;

    private final Path root;
    private long bytes;

    private Workspace(Path root) {
        this.root = root;
    }

    /// Copies a folder or unpacks a zip into the empty folder `root`, and returns the folder to run `command` in.
    ///
    /// @throws IOException with a message for the student
    static Path create(Path submission, Path root, List<String> command) throws IOException {
        if (Files.isDirectory(submission)) {
            new Workspace(root).copy(submission.toRealPath());
        } else if (submission.toString().toLowerCase(Locale.ROOT).endsWith(".zip")) {
            new Workspace(root).unzip(submission);
        } else {
            throw new IOException("it is a single file. Put each student's files into a folder or a zip");
        }
        return top(root, command);
    }

    /// Skips the extra folder levels that zipping a folder adds.
    private static Path top(Path folder, List<String> command) {
        List<ClassEntry> entries = ClassEntry.list(folder);
        if (entries.size() != 1 || !Files.isDirectory(entries.getFirst().path(), LinkOption.NOFOLLOW_LINKS)) {
            return folder;
        }
        Path only = entries.getFirst().path();
        String name = only.getFileName().toString();
        boolean isNamed = command.stream().anyMatch(word -> List.of(word.split("/")).contains(name));
        return isNamed ? folder : top(only, command);
    }

    private void copy(Path source) throws IOException {
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.skip(1).toList()) {
                count(Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) ? Files.size(file) : 0);
                Path copy = root.resolve(source.relativize(file));
                if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
                    Files.createDirectory(copy);
                } else {
                    Files.copy(file, copy, LinkOption.NOFOLLOW_LINKS, StandardCopyOption.COPY_ATTRIBUTES);
                }
            }
        }
    }

    /// Windows writes entry names in a local code page, sometimes with backslashes. Latin-1 accepts any bytes.
    private void unzip(Path file) throws IOException {
        Path copy = Files.copy(file, root.resolve(".submission.zip"));
        try (ZipFile zip = new ZipFile(copy.toFile(), StandardCharsets.ISO_8859_1)) {
            if (zip.size() > MAX_ENTRIES) {
                throw new IOException("it has more than " + MAX_ENTRIES + " files");
            }
            for (ZipEntry entry : zip.stream().toList()) {
                String name = entry.getName().replace('\\', '/');
                if (!name.endsWith("/")) {
                    extract(zip, entry, root.resolve(name).normalize());
                }
            }
        } catch (ZipException | InvalidPathException unreadable) {
            throw new IOException("its zip cannot be unpacked: " + unreadable.getMessage(), unreadable);
        }
    }

    /// Java does not read permissions from a zip, so every file becomes executable.
    private void extract(ZipFile zip, ZipEntry entry, Path file) throws IOException {
        if (!file.startsWith(root)) {
            throw new IOException("its zip has a file outside of its folder: " + entry.getName());
        }
        Files.createDirectories(file.getParent());
        try (InputStream input = zip.getInputStream(entry); OutputStream output = Files.newOutputStream(file)) {
            for (byte[] chunk = input.readNBytes(1 << 16); chunk.length > 0; chunk = input.readNBytes(1 << 16)) {
                count(chunk.length);
                output.write(chunk);
            }
        }
        file.toFile().setExecutable(true);
    }

    private void count(long more) throws IOException {
        bytes += more;
        if (bytes > MAX_BYTES) {
            throw new IOException("it is larger than " + (MAX_BYTES >> 20) + " MB");
        }
    }
}
