package readis.report.run;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import readis.report.Report;
import readis.report.platform.ClassRow;
import readis.report.run.GradeSheet.Line;

/// Writes a [Verdict] into the [ResultsFolder], and prints a line for each file that the instructor needs.
record ResultsWriter(ClassRun run, ClassList list, Verdict verdict, ResultsFolder folder, Consumer<String> out) {

    void write() throws IOException {
        if (list.upload.isPresent() && list.round.isNew()) {
            Files.deleteIfExists(list.upload.get().file());
        }
        Round round = list.roundWithDecisions().withGraded(scoredRows());
        round.write(folder.round());
        DoubtsFile.write(folder.doubts(), verdict.doubts());
        JsonFiles.write(folder.gradedWith(), run.with());
        replaceCards();
        sheet().write(folder.path());
        // After the sheet, so that a failure in between cannot pass an old score off as one from the present tests.
        JsonFiles.write(folder.scoreOrigins(), verdict.origins());
        out.accept("written: %s, and a card per student in %s".formatted(folder.sheet(), folder.cards()));
        if (list.upload.isPresent()) {
            LastUpload written = list.upload.get().write(verdict.outcomes(), out);
            round.with(written).write(folder.round());
        }
        new ReturnedCards(list, verdict.doubts(), folder, out).write(verdict.outcomes());
        try {
            folder.deletePending();
        } catch (IOException stays) {
            // The results are complete, and the next run begins by deleting what is pending.
        }
    }

    private List<ClassRow> scoredRows() {
        return verdict.outcomes().stream().filter(outcome -> outcome.marks().exist()).map(Outcome::row).toList();
    }

    private void replaceCards() throws IOException {
        if (list.round.isNew()) {
            Files.deleteIfExists(folder.returnedCards());
        }
        Files.createDirectories(folder.cards());
        for (Line line : list.earlier.map(EarlierRun::superseded).orElse(List.of())) {
            folder.deleteCard(line.encodedId());
        }
        for (Outcome outcome : verdict.outcomes()) {
            if (outcome.kept().isEmpty()) {
                folder.replaceCard(outcome.row().encodedId());
            }
        }
    }

    private GradeSheet sheet() {
        GradeSheet sheet = new GradeSheet(run.columns(), list.matching.isPresent());
        for (Outcome outcome : verdict.outcomes()) {
            sheet.add(withLatestDoubt(outcome.kept().orElseGet(() -> run.newLine(outcome))));
        }
        for (Line line : list.otherLines()) {
            sheet.add(withLatestDoubt(line));
        }
        return sheet;
    }

    private Line withLatestDoubt(Line line) {
        Optional<Doubt> doubt = verdict.doubts().latest(Report.printable(line.id()));
        return doubt.isPresent() ? line.with(doubt.get(), list.upload.isEmpty()) : line;
    }
}
