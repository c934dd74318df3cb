package readis.report.run;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import readis.report.Report;
import readis.report.platform.ClassRow;

/// The instructor's `--settle ID=MARK`, `--settle ID` and `--settle 'task 4'`. They apply to the submissions and tests that
/// earlier runs have listed, so none covers work that the instructor has not seen. A decision may be repeated or changed,
/// but an option that names no doubt refuses the run.
///
/// @param states by the student's ID, [Doubt.Marked] or [Doubt.Kept]
/// @param newlyMarked the IDs of the students whose mark enters this round's upload
/// @param tasks the hidden tasks whose zeros are accepted
record Decisions(Map<String, Doubt.State> states, Set<String> newlyMarked, Set<String> tasks) {

    static final Decisions NONE = new Decisions(Map.of(), Set.of(), Set.of());

    /// The value of one `--settle`.
    ///
    /// @param id a student's, an unmatched submission's or a task's
    private record Option(String text, String id) {

        /// An ID may contain `=` itself.
        static Option of(String text, DoubtHistory doubts) {
            boolean hasMark = text.contains("=") && doubts.of(text).isEmpty();
            return new Option(text, hasMark ? text.substring(0, text.lastIndexOf('=')) : text);
        }

        boolean hasMark() {
            return !text.equals(id);
        }

        String mark() {
            return text.substring(id.length() + 1);
        }

        void require(boolean condition, String problem) throws IOException {
            if (!condition) {
                throw new IOException(Report.printable("--settle %s: %s".formatted(text, problem)));
            }
        }
    }

    /// @param lastTests the [GradedTasks#version] of the last run
    /// @throws IOException with a message for the instructor
    static Decisions parse(List<String> options, DoubtHistory doubts, String lastTests, ClassList list, int fullMark)
            throws IOException {
        Map<String, Doubt.State> states = new TreeMap<>();
        Set<String> tasks = new HashSet<>();
        for (String text : options) {
            Option option = Option.of(text, doubts);
            if (canSettleTask(option.id(), doubts)) {
                option.require(!option.hasMark(), "a task is settled with its zeros. Leave out the mark");
                tasks.add(option.id());
                continue;
            }
            option.require(canSettleStudent(option.id(), doubts), "'" + option.id()
                    + "' is in no doubt. Use an ID from the last run's list of doubts, or leave the option out");
            Doubt.State state = option.hasMark() ? new Doubt.Marked(validMark(option, list, fullMark), lastTests)
                    : new Doubt.Kept(lastTests);
            option.require(states.getOrDefault(option.id(), state).equals(state),
                    "another --settle has the same ID. Keep only one");
            states.put(option.id(), state);
        }
        DoubtHistory decided = doubts.with(DoubtRules.afterDecisions(doubts.listed(), states, lastTests));
        return new Decisions(states, newlyMarked(states.keySet(), doubts, decided, list), tasks);
    }

    private static boolean canSettleTask(String name, DoubtHistory doubts) {
        return doubts.tasks().containsKey(name) && doubts.tasks().get(name).state() != HiddenTask.State.COMPILED;
    }

    private static boolean canSettleStudent(String id, DoubtHistory doubts) {
        return doubts.of(id).stream().anyMatch(doubt -> doubt.isOpen() || doubt.isDecided());
    }

    /// The mark is in the column's points.
    private static String validMark(Option option, ClassList list, int fullMark) throws IOException {
        BigDecimal maximum = list.upload.flatMap(Upload::maximum).map(Maximum::points).filter(points -> points.signum() > 0)
                .orElse(BigDecimal.valueOf(fullMark));
        Optional<BigDecimal> mark = Upload.number(option.mark())
                .filter(points -> points.signum() >= 0 && points.compareTo(maximum) <= 0);
        option.require(mark.isPresent(), "the mark must be a number from 0 to " + maximum.toPlainString());
        boolean isInRoster = list.row(option.id()).flatMap(ClassRow::member).isPresent();
        option.require(list.matching.isEmpty() || isInRoster, "the roster has no such student. Leave out the mark");
        return mark.orElseThrow().toPlainString();
    }

    /// A command that is repeated in a later round may still have its `--settle`. So the same mark again only fills an
    /// empty cell, and undoes no penalty. A mark does not count if this export has another submission than the listed one.
    private static Set<String> newlyMarked(Set<String> decided, DoubtHistory before, DoubtHistory after, ClassList list) {
        Set<String> students = new HashSet<>();
        for (ClassRow row : list.rows) {
            if (!decided.contains(row.idInSheet())) {
                continue;
            }
            Optional<String> mark = after.about(row).flatMap(Doubt::mark);
            boolean isRepeated = mark.equals(before.about(row).flatMap(Doubt::mark));
            boolean hasFilledCell = list.upload.isPresent() && !list.upload.get().isEmptyFor(row);
            if (mark.isPresent() && !(isRepeated && hasFilledCell)) {
                students.add(row.idInSheet());
            }
        }
        return students;
    }

    /// @param lastTests the [GradedTasks#version] of the last run
    DoubtHistory applyTo(DoubtHistory before, String lastTests) {
        Map<String, HiddenTask> allTasks = new TreeMap<>(before.tasks());
        for (String name : tasks) {
            allTasks.put(name, allTasks.get(name).settled());
        }
        return new DoubtHistory(DoubtRules.afterDecisions(before.listed(), states, lastTests), before.teams(), allTasks);
    }

    /// The IDs that the options name, sorted, other than those of tasks.
    List<String> students() {
        return states.keySet().stream().sorted().toList();
    }
}
