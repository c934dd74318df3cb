package readis.site.recording;

import java.nio.file.Path;

/// The lines `first` to `last` of a Java file, counted from 1.
///
/// @param file relative to the project
public record Lines(Path file, int first, int last) {

    public boolean contains(int line) {
        return first <= line && line <= last;
    }

    /// The qualified name of the file's class.
    String className() {
        return file.toString().replace('\\', '/').replaceAll(".*/src/[a-z]+/java/|\\.java$", "").replace('/', '.');
    }
}
