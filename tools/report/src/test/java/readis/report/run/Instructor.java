package readis.report.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import readis.report.FileNames;
import readis.report.Report;
import readis.report.ReportFiles;
import readis.report.Student;
import readis.report.SubmittedFiles;
import readis.report.Zips;
import readis.report.platform.UnpackedExport;
import readis.report.run.ClassList.Work;
import readis.report.run.ClassRun.Marks;

/// Grades exports as the command line does, into the folder `marks`. A Java file's text is its score.
final class Instructor {

    static final GradedWith PLAIN = new GradedWith("", 1, "", false);

    Work work = new Work(List.of("task_1"), Course.FULL_MARK, Optional.of("exercise 01a"));
    String column = "Lab";
    boolean regrades;
    List<String> decisions = List.of();
    Scaling scaling = Scaling.UNDECIDED;
    GradedWith with = PLAIN;
    Map<String, String> hiddenTests = Map.of();
    String points = "";
    ClassRun.Grader grader = (student, card) -> grade(student, card, "");
    Consumer<String> listener = _ -> { };
    private final Path root;
    private final StringBuilder output = new StringBuilder();

    Instructor(Path root) {
        this.root = root;
    }

    /// The card begins with `score N`, and then `remark`.
    static Marks grade(Student student, Path card, String remark) throws IOException {
        int score = 0;
        try (SubmittedFiles files = SubmittedFiles.of(student)) {
            files.openZips(_ -> true);
            for (SubmittedFiles.Entry file : files.files()) {
                try (InputStream code = file.content().open()) {
                    score += file.name().endsWith(".java") ? Integer.parseInt(new String(code.readAllBytes(), UTF_8)) : 0;
                }
            }
        }
        Report.Item item = new Report.Item("1", "", score, true, List.of(), "", false, 0);
        ReportFiles.write(new Report("exercise 01a", "score " + score + " " + remark, "task", List.of(item), "", ""), card);
        return new Marks(List.of(score), Course.FULL_MARK, "graded", student.notes(), List.of(), false);
    }

    /// @param roster empty for none
    /// @param files by their paths in the export; a zip whose name ends in `X.java.zip` holds the file `X.java`
    boolean grade(String roster, Map<String, String> files) throws IOException {
        Map<String, byte[]> entries = new TreeMap<>();
        for (Map.Entry<String, String> file : files.entrySet()) {
            byte[] bytes = file.getValue().getBytes(UTF_8);
            String inner = file.getKey().endsWith(".java.zip") ? file.getKey().replaceAll(".*[ _/]|\\.zip$", "") : "A.java";
            entries.put(file.getKey(), file.getKey().endsWith(".zip") ? Zips.zip(Map.of(inner, bytes)) : bytes);
        }
        return grade(Files.write(root.resolve("export.zip"), Zips.zip(entries)),
                roster.isEmpty() ? Optional.empty() : Optional.of(Files.writeString(root.resolve("roster.csv"), roster)));
    }

    boolean grade(Path export, Optional<Path> roster) throws IOException {
        output.setLength(0);
        ClassOptions options = new ClassOptions(export, roster, roster.map(_ -> column), scaling, regrades, decisions, 1,
                results());
        GradedTasks tasks = new GradedTasks(hiddenTests, points);
        try (UnpackedExport unpacked = UnpackedExport.of(export)) {
            return new ClassRun(work.columns(), tasks, with, results(), listener.andThen(output::append))
                    .run(options.list(unpacked, _ -> Map.of(), work, tasks, with), 1, grader);
        }
    }

    List<String> lines() {
        return output.toString().lines().toList();
    }

    /// Whether a line begins with these words, and has `part`.
    boolean says(String start, String part) {
        return lines().stream().anyMatch(line -> (line.startsWith(start + " ") || line.startsWith(start + ":"))
                && line.contains(part));
    }

    boolean saysMissing(String id) {
        String pattern = "\\[\\d+/\\d+] " + Pattern.quote(id) + " (.* )?missing(: .*)?";
        return lines().stream().anyMatch(line -> line.matches(pattern));
    }

    private Path results() {
        return root.resolve("marks");
    }

    Path sheet() {
        return results().resolve("grades.csv");
    }

    Path upload() {
        return results().resolve("upload/roster.csv");
    }

    Path card(String id) {
        return FileNames.resolve(results().resolve("cards"), id.replace('/', '_')).resolve("card.txt");
    }

    /// The text of each file in the zip for the platform. A file in an inner zip is called `INNER.zip/FILE`.
    Map<String, String> returnedCards() throws IOException {
        Path zip = results().resolve("upload/cards.zip");
        return Files.exists(zip) ? unzip(Files.readAllBytes(zip), "") : Map.of();
    }

    private static Map<String, String> unzip(byte[] bytes, String prefix) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(bytes))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                String name = prefix + entry.getName();
                files.putAll(name.endsWith(".zip") ? unzip(zip.readAllBytes(), name + "/")
                        : Map.of(name, new String(zip.readAllBytes(), UTF_8)));
            }
        }
        return files;
    }
}
