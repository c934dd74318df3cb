package readis.report;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The rows that the sheet of a class will have: one per submission, or with a roster one per member and one per
/// submission that matches no student.
public final class ClassList {

    /// @param encodedId the first column and the folder of the card, encoded as in a URI
    /// @param name the student's name in the roster
    /// @param member the student's row in the roster
    /// @param work empty if the student has no submission; the same for all members of a team
    /// @param problem why this member has no submission, or this submission no member
    record Row(String encodedId, String name, Optional<Table.Row> member, Optional<Student> work, Optional<String> problem) {

        /// A row that is not from a roster.
        static Row of(String encodedId, Optional<Student> work, Optional<String> problem) {
            return new Row(encodedId, "", Optional.empty(), work, problem);
        }

        String id() {
            return FileNames.decode(encodedId);
        }

        String label() {
            return Report.printable((id() + " " + name).strip());
        }
    }

    final List<Row> rows;
    /// Empty without a roster.
    final Optional<Matching> matching;
    final Optional<Upload> upload;

    private ClassList(List<Row> rows, Optional<Matching> matching, Optional<Upload> upload) {
        this.rows = rows;
        this.matching = matching;
        this.upload = upload;
    }

    /// As the other `read`, for a run that writes no file for the course platform.
    public static ClassList read(Path folder, ClassFolder.LooseFiles looseFiles, Optional<Path> roster, Path results)
            throws IOException {
        return read(folder, looseFiles, roster, Optional.empty(), results);
    }

    /// Finds the students in `folder`, and matches them with the roster if there is one.
    ///
    /// @param column the heading of the roster's column for the marks, which are written into a copy of the roster
    /// @param results where the cards will go
    /// @throws IOException with a message for the instructor
    public static ClassList read(Path folder, ClassFolder.LooseFiles looseFiles, Optional<Path> roster,
            Optional<String> column, Path results) throws IOException {
        List<Student> students = ClassFolder.students(folder, looseFiles);
        if (results.toAbsolutePath().normalize().startsWith(folder.toAbsolutePath().normalize())) {
            throw new IOException("the results would be inside %s. Choose another folder with --results".formatted(folder));
        }
        if (roster.isEmpty()) {
            return new ClassList(students.stream().map(student -> Row.of(student.encodedName(), Optional.of(student),
                    Optional.empty())).toList(), Optional.empty(), Optional.empty());
        }
        Path file = roster.get().toAbsolutePath().normalize();
        Gradebook gradebook = Gradebook.read(roster.get());
        Matching matching = new Matching(gradebook, students.stream().filter(student ->
                !student.parts().getFirst().path().toAbsolutePath().normalize().equals(file)).toList());
        return new ClassList(matching.rows(), Optional.of(matching), column.isEmpty() ? Optional.empty()
                : Optional.of(Upload.prepare(roster.get(), gradebook, column.get(), matching::isUsed, results)));
    }

    /// States the grader's maximum, so that the run can warn at once if the roster has another.
    ///
    /// @param scales whether the upload's marks are converted to the roster's maximum
    /// @throws IOException with a message for the instructor
    public ClassList outOf(int fullMark, boolean scales) throws IOException {
        return upload.isEmpty() ? this : new ClassList(rows, matching, Optional.of(upload.get().outOf(fullMark, scales)));
    }
}
