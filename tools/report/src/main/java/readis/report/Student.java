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

    /// Canvas then writes `anon_` and five characters in place of the name and the number.
    boolean isAnonymous() {
        return encodedName.matches("(LATE_)?anon_\\w{5}(_.*)?");
    }

    public String name() {
        return FileNames.decode(encodedName);
    }
}
