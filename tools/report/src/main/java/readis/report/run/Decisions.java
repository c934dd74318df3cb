package readis.report.run;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import readis.report.Report;
import readis.report.platform.ClassRow;

/// The instructor's `--settle ID=MARK`, `--settle ID` and `--settle 'task 4'`. They apply to the submissions and tests that
/// earlier runs have listed, so none covers work that the instructor has not seen.
///
/// @param marks by ID, in the column's points; empty for a cell that stays as it is
/// @param newlyMarked the IDs of the students whose mark enters this round's upload
/// @param tasks the hidden tasks whose zeros are accepted
record Decisions(Map<String, String> marks, Set<String> newlyMarked, Set<String> tasks) {

    static final Decisions NONE = new Decisions(Map.of(), Set.of(), Set.of());

    /// A decision may be repeated or changed.
    ///
    /// @param lastTests the [GradedTasks#version] of the last run
    /// @throws IOException with a message for the instructor
    static Decisions parse(List<String> options, DoubtHistory doubts, String lastTests, ClassList list, int fullMark)
            throws IOException {
        BigDecimal maximum = list.upload.flatMap(Upload::maximum).map(Maximum::points).filter(points -> points.signum() > 0)
                .orElse(BigDecimal.valueOf(fullMark));
        Map<String, String> marks = new HashMap<>();
        Set<String> tasks = new HashSet<>();
        for (String option : options) {
            boolean hasMark = option.contains("=") && doubts.of(option).isEmpty();
            String id = hasMark ? option.substring(0, option.lastIndexOf('=')) : option;
            if (doubts.tasks().containsKey(id) && doubts.tasks().get(id).state() != HiddenTask.State.COMPILED) {
                require(!hasMark, option, "a task is settled with its zeros. Leave out the mark");
                tasks.add(id);
                continue;
            }
            require(doubts.of(id).stream().anyMatch(doubt -> !doubt.isSettled() || doubt.isDecided()), option,
                    "'" + id + "' is in no doubt. Use an ID from the last run's list of doubts, or leave the option out");
            String mark = "";
            if (hasMark) {
                Optional<BigDecimal> number = Upload.number(option.substring(id.length() + 1))
                        .filter(points -> points.signum() >= 0 && points.compareTo(maximum) <= 0);
                require(number.isPresent(), option, "the mark must be a number from 0 to " + maximum.toPlainString());
                require(list.matching.isEmpty() || list.row(id).flatMap(ClassRow::member).isPresent(), option,
                        "the roster has no such student. Leave out the mark");
                mark = number.orElseThrow().toPlainString();
            }
            require(marks.getOrDefault(id, mark).equals(mark), option, "another --settle has the same ID. Keep only one");
            marks.put(id, mark);
        }
        return new Decisions(marks, newlyMarked(marks, doubts, doubts.with(marks, lastTests), list), tasks);
    }

    private static void require(boolean condition, String option, String problem) throws IOException {
        if (!condition) {
            throw new IOException(Report.printable("--settle %s: %s".formatted(option, problem)));
        }
    }

    /// A command that is repeated in a later round may still have its `--settle`. So the same mark again only fills an
    /// empty cell, and undoes no penalty.
    private static Set<String> newlyMarked(Map<String, String> marks, DoubtHistory before, DoubtHistory after,
            ClassList list) {
        return list.rows.stream().filter(row -> marks.containsKey(row.idInSheet())).filter(row -> {
            Optional<String> mark = after.about(row).flatMap(Doubt::mark);
            boolean hasCell = list.upload.filter(upload -> !upload.isEmptyFor(row)).isPresent();
            return mark.isPresent() && !(hasCell && mark.equals(before.about(row).flatMap(Doubt::mark)));
        }).map(ClassRow::idInSheet).collect(Collectors.toSet());
    }
}
