package readis.report;

import java.nio.file.Path;
import java.util.List;

/// What one student handed in.
///
/// @param encodedName the student's name as in a URI; see [ClassEntry]
/// @param notes what the card says about entries that were set aside, such as earlier attempts
public record Student(String encodedName, List<Part> parts, List<String> notes) {

    /// A file or folder.
    ///
    /// @param name what the student called it, without the prefix that a course platform adds
    public record Part(Path path, String name) {

        public static Part of(Path path) {
            return new Part(path, FileNames.decode(ClassEntry.encodedName(path)));
        }
    }

    /// A single folder, zip or file.
    public static Student of(Path submission) {
        return new Student(ClassEntry.encodedName(submission), List.of(Part.of(submission)), List.of());
    }

    public String name() {
        return FileNames.decode(encodedName);
    }
}
