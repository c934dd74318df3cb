package readis.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import readis.report.Student.Part;

/// Assigns the entries of a class's folder to students.
///
/// A folder or zip is one student's. A course platform exports several entries per student, with an [ExportName] each.
/// Every entry that a student handed in belongs to exactly one student, or is named in a note.
public final class ClassFolder {

    /// Groups those files that a grader can assign by their content.
    public interface LooseFiles {

        /// Returns the groups by the student's encoded name. A file that is in none counts as one student.
        Map<String, List<Path>> group(List<Path> files);
    }

    private final List<ClassEntry> entries;
    private final Map<String, Student> students = new TreeMap<>();

    private ClassFolder(List<ClassEntry> entries) {
        this.entries = new ArrayList<>(entries);
    }

    /// The students whose work is in `folder`, sorted by name.
    ///
    /// @throws IOException with a message for the instructor
    public static List<Student> students(Path folder, LooseFiles looseFiles) throws IOException {
        if (!Files.isDirectory(folder)) {
            throw new IOException("there is no folder %s. --class takes one with a folder or zip per student, such as an "
                    .formatted(folder) + "unpacked export");
        }
        ClassFolder all = new ClassFolder(ClassEntry.list(folder));
        all.takeExports();
        all.takeLoose(looseFiles);
        all.takeRest();
        if (all.students.isEmpty()) {
            throw new IOException(folder + " has no submissions");
        }
        return List.copyOf(all.students.values());
    }

    private record Exported(ClassEntry entry, ExportName name) {

        boolean isPackage() {
            return FileNames.isZip(name.file())
                    || (Files.isDirectory(entry.path()) && name.platform().holdsUploads(entry.encodedStudent()));
        }
    }

    private void takeExports() throws IOException {
        Map<String, List<Exported>> groups = new LinkedHashMap<>();
        for (ClassEntry entry : entries) {
            ExportName.parse(ClassEntry.encodedName(entry.path())).ifPresent(name ->
                    groups.computeIfAbsent(name.owner(), _ -> new ArrayList<>()).add(new Exported(entry, name)));
        }
        if (onlyImitateAPlatform(List.copyOf(groups.values()))) {
            return;
        }
        for (List<Exported> group : groups.values()) {
            group.forEach(file -> entries.remove(file.entry()));
            add(student(group));
        }
        entries.removeIf(entry -> groups.values().stream()
                .anyMatch(group -> group.getFirst().name().platform().isIndex(entry.encodedStudent())));
    }

    /// A class of one student with several zips or folders is more likely to be several students.
    private static boolean onlyImitateAPlatform(List<List<Exported>> groups) {
        return groups.size() == 1 && groups.getFirst().getFirst().name().platform().isEasilyImitated()
                && groups.getFirst().stream().filter(Exported::isPackage).count() > 1;
    }

    /// The last attempt that has source files counts, because students hand in their report afterwards.
    private static Student student(List<Exported> group) {
        TreeMap<String, List<Exported>> attempts = new TreeMap<>();
        group.forEach(file -> attempts.computeIfAbsent(file.name().attempt(), _ -> new ArrayList<>()).add(file));
        String last = attempts.descendingKeySet().stream().filter(time -> attempts.size() == 1 || attempts.get(time).stream()
                .anyMatch(file -> SubmittedFiles.hasSources(file.entry().path()))).findFirst().orElse(attempts.lastKey());
        List<Exported> files = attempts.remove(last);
        List<String> notes = attempts.keySet().stream().map(time -> "Ignored the attempt of %s: %s, of %s, was graded."
                .formatted(time, attempts.higherKey(last) == null ? "the last one" : "the last one with source files", last))
                .toList();
        List<Exported> packages = files.stream().filter(Exported::isPackage).toList();
        String name = packages.size() == 1 ? packages.getFirst().entry().encodedStudent() : files.getFirst().name().label();
        return new Student(name, files.stream().map(file -> part(file, files)).toList(), notes);
    }

    /// Gives a file its original name, unless another has the same.
    private static Part part(Exported file, List<Exported> all) {
        String original = file.name().originalName();
        boolean isUnique = all.stream().filter(other -> other.name().originalName().equals(original)).count() == 1;
        return isUnique && !original.isEmpty() ? new Part(file.entry().path(), FileNames.decode(original))
                : Part.of(file.entry().path());
    }

    private void takeLoose(LooseFiles looseFiles) throws IOException {
        List<Path> files = entries.stream().map(ClassEntry::path).filter(Files::isRegularFile).toList();
        for (Map.Entry<String, List<Path>> group : looseFiles.group(files).entrySet()) {
            entries.removeIf(entry -> group.getValue().contains(entry.path()));
            add(new Student(group.getKey(), group.getValue().stream().map(Part::of).toList(), List.of()));
        }
    }

    /// A document such as `ada.pdf` or `ada_report.pdf` joins the work of `ada`.
    private void takeRest() throws IOException {
        List<ClassEntry> documents = entries.stream()
                .filter(entry -> Files.isRegularFile(entry.path()) && FileNames.isDocument(entry.encodedStudent())).toList();
        entries.removeAll(documents);
        for (ClassEntry entry : entries) {
            add(new Student(entry.encodedStudent(), List.of(Part.of(entry.path())), List.of()));
        }
        List<String> authors = List.copyOf(students.keySet());
        for (ClassEntry document : documents) {
            Student author = authors.stream().filter(name -> document.encodedStudent().startsWith(name)
                            && document.encodedStudent().substring(name.length()).matches("([-_.]|%20).*"))
                    .max(Comparator.comparingInt(String::length)).map(students::remove)
                    .orElse(new Student(document.encodedStudent(), List.of(), List.of()));
            add(new Student(author.encodedName(),
                    Stream.concat(author.parts().stream(), Stream.of(Part.of(document.path()))).toList(), author.notes()));
        }
    }

    private void add(Student student) throws IOException {
        Student other = students.putIfAbsent(student.encodedName(), student);
        if (other != null) {
            throw new IOException("%s has loose files besides %s. Put each student's files into a folder of their own"
                    .formatted(student.name(), student.parts().getFirst().path()));
        }
    }
}
