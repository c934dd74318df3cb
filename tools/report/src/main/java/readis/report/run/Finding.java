package readis.report.run;

import java.util.ArrayList;
import java.util.List;
import readis.report.ClassEntry;
import readis.report.Student;

/// What a run has found out about one student's submission, as the [DoubtRules] need it.
///
/// @param student the ID in `grades.csv`
/// @param submission the hash of its [Contents]
/// @param hasScore whether this run has given it a score, which an unmatched submission can have too
record Finding(String student, String submission, Source source, boolean hasScore, Result result) {

    enum Source {
        /// A course platform has named the files, so they are the student's latest submission.
        PLATFORM,
        /// A folder that a person has named, and that the student's line did not have before. That is how the instructor
        /// assigns an unmatched submission.
        NEWLY_ASSIGNED_FOLDER,
        /// Any other folder that a person has named.
        FOLDER
    }

    sealed interface Result {
    }

    /// The student has a score from this run.
    record Scored() implements Result {
    }

    /// The submission has no score, or no student.
    ///
    /// @param doubt open, unless an earlier doubt about the same submission is settled and [holds][Doubt#holdsFor]
    /// @param candidates those of a newly listed unmatched submission
    record NoMark(Doubt doubt, List<Doubt> candidates) implements Result {
    }

    /// One for each outcome that has a submission. This reads the submissions' files.
    static List<Finding> of(List<Outcome> outcomes, ClassList list) {
        List<Finding> findings = new ArrayList<>();
        for (Outcome outcome : outcomes) {
            outcome.row().work().ifPresent(work -> findings.add(of(outcome, work, list)));
        }
        return findings;
    }

    private static Finding of(Outcome outcome, Student work, ClassList list) {
        String hash = Contents.of(work).hash();
        Result result = outcome.lacksMark() ? noMark(outcome, work, hash, list) : new Scored();
        return new Finding(outcome.row().idInSheet(), hash, source(outcome, work, list), outcome.marks().exist(), result);
    }

    private static Source source(Outcome outcome, Student work, ClassList list) {
        if (list.folder.exportName(work).isPresent()) {
            return Source.PLATFORM;
        }
        boolean hadThisFolder = outcome.earlier().filter(line -> line.submission().equals(work.name())).isPresent();
        return outcome.row().isUnmatched() || hadThisFolder ? Source.FOLDER : Source.NEWLY_ASSIGNED_FOLDER;
    }

    private static NoMark noMark(Outcome outcome, Student work, String hash, ClassList list) {
        Doubt doubt = Doubt.open(outcome.row().idInSheet(), hash, outcome.reason(), filesForTheCard(work, list));
        if (outcome.doubt().isPresent()) {
            return new NoMark(doubt.with(outcome.doubt().get().state()), List.of());
        }
        if (!outcome.row().isUnmatched()) {
            return new NoMark(doubt, List.of());
        }
        return new NoMark(doubt, list.certainAuthors(work).stream().map(author -> Doubt.candidate(author, doubt)).toList());
    }

    /// None if the platform could not deliver a card to the author.
    private static List<String> filesForTheCard(Student work, ClassList list) {
        if (list.folder.exportName(work).isEmpty() || list.hasUncertainAuthor(work)) {
            return List.of();
        }
        return work.parts().stream().map(part -> ClassEntry.encodedName(part.path())).toList();
    }
}
