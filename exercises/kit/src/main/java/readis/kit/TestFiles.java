package readis.kit;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.kit.Exercise.ExerciseTask;
import readis.report.CsvFile;

/// Which tasks need which files of an overlay. It reads the sources, because they may not compile.
final class TestFiles {

    /// In [StudentFile#classes], every annotation begins a line, and only those of a top-level class are not indented.
    private static final Pattern TASK = Pattern.compile(
            "(?m)^(?<indent> *)@(?:readis\\.kit\\.)?Task\\((?:.*value = )?(?<number>\\d+(?=[,)]))?");

    private final Overlay overlay;
    private final Submission submission;
    private final List<StudentFile> files;
    private final Set<Integer> allTasks;

    TestFiles(Overlay overlay, Submission submission) {
        this.overlay = overlay;
        this.submission = submission;
        files = submission.files().keySet().stream().filter(name -> name.startsWith(Sources.TEST) || isPrivate(name))
                .map(name -> StudentFile.parse(name, Sources.read(submission.files().get(name)))).toList();
        allTasks = overlay.manifest().tasks().stream().map(ExerciseTask::number).collect(Collectors.toSet());
    }

    /// The overlay's file in which the compiler has found `error`.
    StudentFile fileOf(CompileError error) {
        return files.stream().filter(file -> submission.files().get(file.name()).toString().equals(error.file()))
                .findAny().orElseThrow();
    }

    /// The file, and all that use it directly or indirectly.
    List<StudentFile> withUsers(StudentFile file) {
        return reachable(file, (used, user) -> uses(user, used));
    }

    /// Any task may need main code, or a harness that the student's own tests use.
    Set<Integer> tasksThatNeed(StudentFile file) {
        List<StudentFile> users = withUsers(file);
        if (file.name().startsWith(Sources.MAIN)
                || users.stream().anyMatch(user -> submission.isStudents(submission.files().get(user.name())))) {
            return allTasks;
        }
        return users.stream().flatMap(user -> tasksTestedBy(user).stream()).collect(Collectors.toSet());
    }

    /// A subclass inherits the `@Task` of its superclass's members, but not that of the superclass itself.
    Set<Integer> tasksTestedBy(StudentFile file) {
        return reachable(file, this::inherits).stream()
                .flatMap(declaring -> TASK.matcher(declaring.classes()).results()
                        .filter(found -> declaring.equals(file) || !found.group("indent").isEmpty()))
                .flatMap(this::tasksOf).collect(Collectors.toSet());
    }

    /// Changes when one of the overlay's files that the task needs changes.
    String hash(int task) {
        MessageDigest digest = CsvFile.newSha256();
        files.stream().filter(file -> isPrivate(file.name()) && tasksThatNeed(file).contains(task))
                .forEach(file -> digest.update(file.text().getBytes(StandardCharsets.UTF_8)));
        return HexFormat.of().formatHex(digest.digest());
    }

    /// A task that is not a literal may be any.
    private Stream<Integer> tasksOf(MatchResult annotation) {
        String number = annotation.group("number");
        return number == null ? allTasks.stream() : Stream.of(Integer.valueOf(number));
    }

    private List<StudentFile> reachable(StudentFile first, BiPredicate<StudentFile, StudentFile> leadsTo) {
        List<StudentFile> reached = new ArrayList<>(List.of(first));
        for (int i = 0; i < reached.size(); i++) {
            StudentFile from = reached.get(i);
            reached.addAll(files.stream().filter(to -> !reached.contains(to) && leadsTo.test(from, to)).toList());
        }
        return reached;
    }

    /// Only the overlay's own files can use a class that the overlay has added.
    private boolean uses(StudentFile user, StudentFile used) {
        boolean isKnown = isPrivate(user.name()) || Files.exists(overlay.exercise().folder().resolve(used.name()));
        return isKnown && user.uses(used) && !user.hides(used);
    }

    private boolean inherits(StudentFile child, StudentFile parent) {
        return uses(child, parent) && parent.types().stream().map(StudentFile::simpleName).anyMatch(name ->
                Pattern.compile("\\b(extends|implements) [^{;]*\\b" + Pattern.quote(name) + "\\b")
                        .matcher(child.classes()).find());
    }

    private boolean isPrivate(String name) {
        return submission.files().get(name).equals(overlay.folder().resolve(name));
    }
}
