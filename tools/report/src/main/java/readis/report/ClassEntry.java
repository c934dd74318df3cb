package readis.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// A file or folder in the folder of a class's submissions, and the student that it is named after.
///
/// @param encodedStudent the student's name as in a URI. That preserves a non-ASCII name in the POSIX locale, which is the
///     default in containers; `Path.toString` does not.
public record ClassEntry(Path path, String encodedStudent) {

    private static final String SYSTEM_FILES = "\\..*|__MACOSX|Thumbs\\.db|desktop\\.ini";

    /// Everything in `folder` but the files of operating systems. A file of an unknown type is listed too, so that no
    /// student is silently left out.
    public static List<ClassEntry> list(Path folder) {
        try (Stream<Path> children = Files.list(folder)) {
            List<Path> all = children.filter(child -> !encodedName(child).matches(SYSTEM_FILES)).sorted().toList();
            return all.stream().map(path -> new ClassEntry(path, encodedStudent(path, all))).toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /// The file name without `.zip`, unless that would give two submissions the same name.
    private static String encodedStudent(Path path, List<Path> all) {
        boolean isUnique = all.stream().map(ClassEntry::stem).filter(stem(path)::equalsIgnoreCase).count() == 1;
        return isUnique ? stem(path) : encodedName(path);
    }

    private static String stem(Path path) {
        return encodedName(path).replaceFirst("(?i)\\.zip$", "");
    }

    public static String encodedName(Path file) {
        return file.toUri().getRawPath().replaceFirst(".*/([^/]+)/?$", "$1");
    }

    public String student() {
        return URI.create("/" + encodedStudent).getPath().substring(1);
    }

    /// The folder of this student's card, below the existing folder `cards`.
    public Path cardIn(Path cards) {
        return Path.of(URI.create(cards.toUri() + encodedStudent));
    }
}
