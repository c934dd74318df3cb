package readis.kit;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import readis.persistence.FileTrees;
import readis.report.FileNames;
import readis.report.OutputFiles;
import readis.report.Report;
import readis.report.Student;

/// `grade --pack`: writes the zip that a student hands in. It has exactly the files that the grader would take.
record Pack(Grading grading, PrintStream out) {

    private static final String COMMENT = "Written by readis grade --pack";

    /// Returns whether the packed files compile.
    boolean write(Path zip) throws IOException {
        if (!FileNames.isZip(zip.toString())) {
            throw new KitException("--pack writes a zip, so its name must end with .zip");
        }
        if (Files.exists(zip) && !isPack(zip)) {
            throw new KitException("%s exists and was not written by --pack. Choose another name".formatted(zip));
        }
        Exercise exercise = grading.exercise();
        Path work = grading.newWorkspace();
        try (Grader grader = new Grader(ClassPath.current(), work, grading.seed())) {
            Intake intake = grading.intake(work);
            Submission submission = intake.accept(Student.of(exercise.folder().resolve("src")));
            List<CompileError> errors = intake.compile(grader, submission);
            Map<String, Path> files = new TreeMap<>(submission.files());
            files.values().removeIf(file -> !submission.isStudents(file));
            OutputFiles.write(zip, zipped(exercise.folder().getFileName() + "/", files));
            out.println("written: " + zip);
            files.keySet().forEach(name -> out.println(Report.printable("  " + name)));
            intake.notes().forEach(note -> out.println(Report.printable(note)));
            warnAboutAddedTests(submission);
            if (!errors.isEmpty()) {
                out.println(Report.printable("These files do not compile, and would get 0 points:\n"
                        + errors.getFirst().text(exercise.folder().toString())));
            }
            return errors.isEmpty();
        } catch (Intake.Rejected rejected) {
            throw new KitException("nothing was written, because " + rejected.getMessage());
        } finally {
            FileTrees.cleanUp(work);
        }
    }

    /// In the exercise's own folder, a file that the student has added to the tests cannot be told from a provided one.
    private void warnAboutAddedTests(Submission submission) {
        for (Path file : submission.tests()) {
            String text = Sources.read(file);
            if (!submission.isStudents(file) && !ProvidedFiles.contains(grading.exercise(), text)
                    && !text.contains(Task.class.getName())) {
                out.println(Report.printable(("Left out %s, which counts as provided. If you wrote it and your tests need "
                        + "it, move its code into a packed file.").formatted(file.getFileName())));
            }
        }
    }

    private static byte[] zipped(String folder, Map<String, Path> files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.setComment(COMMENT);
            for (Map.Entry<String, Path> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(folder + file.getKey()));
                Files.copy(file.getValue(), zip);
            }
        }
        return bytes.toByteArray();
    }

    private static boolean isPack(Path file) {
        try (ZipFile zip = new ZipFile(file.toFile())) {
            return COMMENT.equals(zip.getComment());
        } catch (IOException notAZip) {
            return false;
        }
    }
}
