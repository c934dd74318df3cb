package readis.report.platform;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import readis.report.ClassEntry;
import readis.report.FileNames;
import readis.report.Student;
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
    /// By the student's encoded name, as is the next.
    private final Map<String, ExportName> exportNames = new HashMap<>();
    private final Map<String, String> doubts = new HashMap<>();

    private ClassFolder(List<ClassEntry> entries) {
        this.entries = new ArrayList<>(entries);
    }

    /// The students whose work is in `folder`, sorted by name.
    ///
    /// @throws IOException with a message for the instructor
    public static List<Student> students(Path folder, LooseFiles looseFiles) throws IOException {
        return read(folder, looseFiles).students();
    }

    public static ClassFolder read(Path folder, LooseFiles looseFiles) throws IOException {
        if (!Files.isDirectory(folder)) {
            throw new IOException("there is no folder or zip %s. --class takes the course platform's zip, or a folder with "
                    .formatted(folder) + "a folder or zip per student");
        }
        ClassFolder all = new ClassFolder(ClassEntry.list(folder));
        all.takeExports();
        all.takeLoose(looseFiles);
        all.takeRest();
        if (all.students.isEmpty()) {
            throw new IOException(folder + " has no submissions");
        }
        return all;
    }

    public List<Student> students() {
        return List.copyOf(students.values());
    }

    /// The name of one of the student's files, if a course platform has exported them.
    public Optional<ExportName> exportName(Student student) {
        return Optional.ofNullable(exportNames.get(student.encodedName()));
    }

    /// Why the files that are graded may not be the ones that the student meant.
    public Optional<String> doubt(Student student) {
        return Optional.ofNullable(doubts.get(student.encodedName()));
    }

    private void takeExports() throws IOException {
        Map<String, List<ExportedFile>> groups = new LinkedHashMap<>();
        for (ClassEntry entry : entries) {
            ExportName.of(entry.path()).ifPresent(name ->
                    groups.computeIfAbsent(name.owner(), _ -> new ArrayList<>()).add(new ExportedFile(entry, name)));
        }
        if (onlyImitateAPlatform(List.copyOf(groups.values()))) {
            return;
        }
        for (List<ExportedFile> group : groups.values()) {
            group.forEach(file -> entries.remove(file.entry()));
            add(group.getFirst().name().platform().gradedAttempt(group));
        }
        for (List<ExportedFile> group : groups.values()) {
            Platform platform = group.getFirst().name().platform();
            entries.removeIf(entry -> platform.isIndex(entry.encodedStudent()));
        }
    }

    /// A class of one student with several zips or folders is more likely to be several students.
    private static boolean onlyImitateAPlatform(List<List<ExportedFile>> groups) {
        return groups.size() == 1 && groups.getFirst().getFirst().name().platform().isEasilyImitated()
                && groups.getFirst().stream().filter(ExportedFile::isPackage).count() > 1;
    }

    private void add(Attempt attempt) throws IOException {
        List<ExportedFile> files = attempt.files();
        List<ExportedFile> packages = files.stream().filter(ExportedFile::isPackage).toList();
        String name = packages.size() == 1 ? packages.getFirst().entry().encodedStudent() : files.getFirst().name().label();
        add(new Student(name, files.stream().map(file -> part(file, files)).toList(), attempt.notes()));
        exportNames.put(name, files.getFirst().name());
        attempt.doubt().ifPresent(doubt -> doubts.put(name, doubt));
    }

    /// Gives a file its original name, unless another has the same.
    private static Part part(ExportedFile file, List<ExportedFile> all) {
        String original = file.originalName();
        boolean isUnique = all.stream().filter(other -> other.originalName().equals(original)).count() == 1;
        return isUnique && !original.isEmpty() ? new Part(file.entry().path(), original) : Part.of(file.entry().path());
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
            Optional<String> name = authors.stream().filter(author -> isNamedAfter(document, author))
                    .max(Comparator.comparingInt(String::length));
            Student author = name.map(students::remove).orElse(new Student(document.encodedStudent(), List.of(), List.of()));
            List<Part> parts = new ArrayList<>(author.parts());
            parts.add(Part.of(document.path()));
            add(new Student(author.encodedName(), List.copyOf(parts), author.notes()));
        }
    }

    private static boolean isNamedAfter(ClassEntry document, String author) {
        String name = document.encodedStudent();
        return name.startsWith(author) && name.substring(author.length()).matches("([-_.]|%20).*");
    }

    private void add(Student student) throws IOException {
        Student other = students.putIfAbsent(student.encodedName(), student);
        if (other != null) {
            throw new IOException("%s has loose files besides %s. Put each student's files into a folder of their own"
                    .formatted(student.name(), student.parts().getFirst().path()));
        }
    }
}
