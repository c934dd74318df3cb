package readis.report.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import readis.report.platform.ClassRow;

/// Consecutive runs with the same roster file. That roster shows none of their marks, so every upload of the round must
/// have them all. A run without a roster is a round of its own. Students are identified as in `grades.csv`.
///
/// @param rosterHash the SHA-256 hash of the roster; empty if there is none
/// @param scoresBefore the scores when the round began, from which the roster's marks derive
/// @param graded the students who have got a score, or a mark by `--settle`, in the round's finished runs
/// @param replaced only in the files of older releases: the students whose score before the round does not count
/// @param upload null if the round has written none, or an older release has
record Round(String rosterHash, Map<String, Double> scoresBefore, Set<String> graded, Set<String> replaced,
        LastUpload upload) {

    /// A round that has had no run yet.
    static Round begin(String rosterHash, Map<String, Double> scoresBefore) {
        return new Round(rosterHash, scoresBefore, Set.of(), null, null);
    }

    /// Empty if the file does not exist.
    ///
    /// @throws IOException with a message for the instructor
    static Optional<Round> read(Path file) throws IOException {
        return JsonFiles.read(file, Round.class,
                round -> round.rosterHash != null && round.scoresBefore != null && round.graded != null
                        && (round.upload == null || (round.upload.name() != null && round.upload.oldMarks() != null)));
    }

    void write(Path file) throws IOException {
        if (rosterHash.isEmpty()) {
            Files.deleteIfExists(file);
        } else {
            JsonFiles.write(file, this);
        }
    }

    /// The round after a run that has given these students a score.
    Round withGraded(List<ClassRow> rows) {
        Set<String> all = new TreeSet<>(graded);
        rows.forEach(row -> all.add(row.idInSheet()));
        return new Round(rosterHash, new TreeMap<>(scoresBefore), all, replaced, upload);
    }

    /// The round after `--settle` has given these students a mark. Even their old score would replace it.
    Round withMarked(Set<String> students) {
        Set<String> all = new TreeSet<>(graded);
        all.addAll(students);
        Map<String, Double> before = new TreeMap<>(scoresBefore);
        before.keySet().removeAll(students);
        return new Round(rosterHash, before, all, replaced, upload);
    }

    Round with(LastUpload written) {
        return new Round(rosterHash, scoresBefore, graded, replaced, written);
    }

    /// An older release did not record its upload, which is then taken to have filled empty cells.
    LastUpload lastUpload(String defaultName) {
        return upload != null ? upload
                : new LastUpload(defaultName, graded.stream().collect(Collectors.toMap(id -> id, _ -> "")));
    }

    boolean isNew() {
        return graded.isEmpty();
    }

    boolean hasGraded(ClassRow row) {
        return graded.contains(row.idInSheet());
    }

    Optional<Double> scoreBefore(ClassRow row) {
        return Optional.ofNullable(scoresBefore.get(row.idInSheet()))
                .filter(_ -> replaced == null || !replaced.contains(row.idInSheet()) || row.work().isPresent());
    }
}
