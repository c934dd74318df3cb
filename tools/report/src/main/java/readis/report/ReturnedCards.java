package readis.report;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/// The zip that returns this run's cards through Moodle or Canvas. The platform delivers each file by the numbers in its
/// name, and those come from the submission's own name, never from the roster.
record ReturnedCards(ClassList list, ResultsFolder results, Consumer<String> out) {

    /// Tells the zip from one of the instructor's.
    private static final String COMMENT = "Score cards, written by Readis";

    static boolean isOwn(Path file) throws IOException {
        try (ZipFile zip = new ZipFile(file.toFile())) {
            return COMMENT.equals(zip.getComment());
        } catch (ZipException notAZip) {
            return false;
        }
    }

    /// Writes the zip if the export's platform takes one, and prints a line for each card that is left out.
    void write(List<Outcome> outcomes) throws IOException {
        Map<Student, List<Outcome>> graded = outcomes.stream().filter(outcome -> outcome.marks().exist()).collect(Collectors
                .groupingBy(outcome -> outcome.row().work().orElseThrow(), LinkedHashMap::new, Collectors.toList()));
        Optional<Platform> platform = graded.keySet().stream().flatMap(work -> list.folder.exportName(work).stream())
                .map(ExportName::platform).filter(one -> one.feedbackPage().isPresent()).findFirst();
        if (platform.isEmpty()) {
            return;
        }
        Path unfinished = results.pending().returnedCards();
        Files.createDirectories(unfinished.getParent());
        int returned = 0;
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(unfinished))) {
            zip.setComment(COMMENT);
            for (Map.Entry<Student, List<Outcome>> team : graded.entrySet()) {
                Map<String, byte[]> files = feedback(platform.get(), team.getKey(), team.getValue());
                if (!files.isEmpty()) {
                    add(zip, files);
                    returned++;
                }
            }
        }
        if (returned > 0) {
            Files.createDirectories(results.returnedCards().getParent());
            Files.move(unfinished, results.returnedCards(), StandardCopyOption.REPLACE_EXISTING);
            out.accept("written: %s, with the cards of %s of %s graded submissions, for %s".formatted(
                    results.returnedCards(), returned, graded.size(), platform.get().feedbackPage().orElseThrow()));
        }
    }

    /// The entries for one submission; none if its card is left out.
    private Map<String, byte[]> feedback(Platform platform, Student work, List<Outcome> members) throws IOException {
        if (list.matching.filter(matching -> !matching.isBeyondDoubt(work)).isPresent()) {
            return leaveOut(members, "it is not certain whose the submission is");
        }
        Optional<ExportName> name = list.folder.exportName(work).filter(one -> one.platform().equals(platform));
        if (name.isEmpty() || name.get().number().isEmpty()) {
            return leaveOut(members, "the submission's name lacks the platform's number");
        }
        if (submissionsWith(name.get()) > 1) {
            return leaveOut(members, "another submission has the same number");
        }
        Map<String, byte[]> card = ReportFiles.forStudent(results.card(members.getFirst().row().encodedId()));
        if (card.isEmpty()) {
            return card;
        }
        Map<String, byte[]> files = platform.feedback(name.get(), work, card);
        return !files.isEmpty() ? files
                : leaveOut(members, "the student could not open the card under the name of any upload");
    }

    private long submissionsWith(ExportName name) {
        return list.folder.students().stream().flatMap(student -> list.folder.exportName(student).stream())
                .filter(other -> other.platform().equals(name.platform()) && other.number().equals(name.number())).count();
    }

    private Map<String, byte[]> leaveOut(List<Outcome> members, String reason) {
        members.forEach(member -> out.accept("not returned %s: %s".formatted(member.row().label(), reason)));
        return Map.of();
    }

    static byte[] zip(Map<String, byte[]> files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            add(zip, files);
        }
        return bytes.toByteArray();
    }

    private static void add(ZipOutputStream zip, Map<String, byte[]> files) throws IOException {
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            zip.putNextEntry(new ZipEntry(file.getKey()));
            zip.write(file.getValue());
        }
    }
}
