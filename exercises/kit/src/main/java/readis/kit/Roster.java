package readis.kit;

import static readis.report.ClassEntry.encodedName;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.report.ClassEntry;

/// Assigns the entries of a class's folder to students.
///
/// A folder or zip is one student's. Course platforms also export loose files, with the student's name before each file
/// name: `ada_HashSlot.java`. Those are grouped, or refused if their names do not say whose they are.
final class Roster {

    /// Canvas writes `NAME_USERID_FILEID_File.java`, and only the first two parts are the same in all of a student's files.
    private static final Pattern CANVAS = Pattern.compile("(.+?)(?:_LATE)?(_\\d+)_\\d+");
    private static final String ADVICE = "Put each student's files into a folder of their own";

    /// @param encodedName the name as in a URI
    record Student(String encodedName, List<Path> files) {

        String name() {
            return URI.create("/" + encodedName).getPath().substring(1);
        }
    }

    private Roster() {
    }

    static List<Student> of(Exercise exercise, Path folder) {
        List<ClassEntry> entries = ClassEntry.list(folder);
        Map<String, List<Path>> students =
                groups(exercise, entries.stream().map(ClassEntry::path).filter(Roster::isLoose).toList());
        Set<String> grouped = Set.copyOf(students.keySet());
        for (ClassEntry entry : entries.stream().filter(entry -> !isLoose(entry.path())).toList()) {
            String name = entry.encodedStudent();
            if (grouped.stream().anyMatch(name::equalsIgnoreCase)) {
                throw new KitException("%s has loose files besides %s. %s".formatted(name, entry.path(), ADVICE));
            }
            students.put(name, List.of(entry.path()));
        }
        return students.entrySet().stream().map(student -> new Student(student.getKey(), student.getValue())).toList();
    }

    private static Map<String, List<Path>> groups(Exercise exercise, List<Path> loose) {
        Map<String, List<Path>> groups = new TreeMap<>();
        Set<String> starterClasses = new TreeSet<>();
        for (Path file : loose) {
            List<String> types = types(file);
            types.stream().filter(exercise.stub()::contains).forEach(starterClasses::add);
            groups.computeIfAbsent(owner(file, Stream.concat(types.stream(), exercise.stub().stream())),
                    _ -> new ArrayList<>()).add(file);
        }
        if (groups.size() == loose.size() && starterClasses.size() > 1) {
            throw new KitException("the loose files have different classes, but no two have the same student's name. "
                    + ADVICE);
        }
        return groups;
    }

    /// What precedes the name of the file's class. A file that is not named after its class is named after the student.
    private static String owner(Path file, Stream<String> types) {
        String names = types.map(StudentFile::simpleName).map(Pattern::quote).collect(Collectors.joining("|"));
        Matcher name = Pattern.compile("(.*?)(?:[-_.]|%20)*(?:" + names + ")(?:-\\d+|(?:%20)?\\(\\d+\\))?(?i:\\.java)")
                .matcher(encodedName(file));
        if (!name.matches()) {
            return encodedName(file);
        }
        if (name.group(1).isEmpty()) {
            throw new KitException("%s does not say whose it is. %s, or name them STUDENT_%s".formatted(
                    file, ADVICE, file.getFileName()));
        }
        Matcher canvas = CANVAS.matcher(name.group(1));
        return canvas.matches() ? canvas.group(1) + canvas.group(2) : name.group(1);
    }

    private static List<String> types(Path file) {
        try {
            return Upload.read(file).values().stream().flatMap(text -> StudentFile.parse("", text).types().stream())
                    .toList();
        } catch (IOException | RuntimeException | StackOverflowError reportedOnTheCard) {
            return List.of();
        }
    }

    private static boolean isLoose(Path entry) {
        return Files.isRegularFile(entry) && encodedName(entry).matches("(?i).*\\.java");
    }
}
