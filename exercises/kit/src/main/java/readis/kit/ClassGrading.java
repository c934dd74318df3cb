package readis.kit;

import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import readis.report.Report;

/// `grade --class`: grades one folder or zip per student, and writes `cards/STUDENT/` and `grades.csv` into `results`.
record ClassGrading(Grading grading, Path results, PrintStream out) {

    static final String SHEET = "grades.csv";

    /// Returns whether every student has a score.
    boolean grade(Path folder) throws IOException {
        List<Path> uploads = uploads(folder);
        GradeSheet sheet = new GradeSheet(grading.exercise(), grading.seed());
        Path cards = Files.createDirectories(results.resolve("cards"));
        boolean isComplete = true;
        for (int i = 0; i < uploads.size(); i++) {
            String encoded = encodedStudent(uploads.get(i), uploads);
            String student = URI.create("/" + encoded).getPath().substring(1);
            out.printf("[%d/%d] %-40s ", i + 1, uploads.size(), Report.printable(student));
            try {
                ScoreCard card = grading.grade(uploads.get(i), Path.of(URI.create(cards.toUri() + encoded)));
                sheet.add(student, card);
                out.printf("%3d / %d  %s%n", card.score(), card.most(), card.status());
            } catch (IOException | RuntimeException | StackOverflowError | OutOfMemoryError failure) {
                String reason = failure instanceof KitException ? failure.getMessage() : failure.toString();
                sheet.addUngraded(student, reason);
                out.println("not graded: " + Report.printable(reason));
                isComplete = false;
            }
        }
        Sources.write(results.resolve(SHEET), sheet.text());
        out.printf("written: %s, and a card per student in %s%n", results.resolve(SHEET), cards);
        return isComplete;
    }

    /// A file of an unknown type also gets a row, so that no student is silently left out.
    private List<Path> uploads(Path folder) {
        if (!Files.isDirectory(folder)) {
            throw new KitException("there is no folder %s. --class takes one with a folder or zip per student"
                    .formatted(folder));
        }
        if (results.toAbsolutePath().normalize().startsWith(folder.toAbsolutePath().normalize())) {
            throw new KitException("the results would be inside %s. Choose another folder with --results".formatted(folder));
        }
        List<Path> uploads = Sources.children(folder).stream()
                .filter(entry -> !encodedName(entry).matches("\\..*|__MACOSX|Thumbs\\.db|desktop\\.ini")).toList();
        if (uploads.isEmpty()) {
            throw new KitException(folder + " has no submissions");
        }
        return uploads;
    }

    /// The file name without `.zip`, unless that would give two submissions the same name.
    private static String encodedStudent(Path upload, List<Path> all) {
        boolean isUnique = all.stream().map(ClassGrading::stem).filter(stem(upload)::equalsIgnoreCase).count() == 1;
        return isUnique ? stem(upload) : encodedName(upload);
    }

    private static String stem(Path upload) {
        return encodedName(upload).replaceFirst("(?i)\\.zip$", "");
    }

    /// A URI preserves a non-ASCII name in the POSIX locale, which is the default in containers. `Path.toString` does not.
    private static String encodedName(Path file) {
        return file.toUri().getRawPath().replaceFirst(".*/([^/]+)/?$", "$1");
    }
}
