package readis.kit;

import java.util.List;
import java.util.stream.Collectors;
import readis.report.Report.Item;

/// What a student gets for one row of a week.
///
/// @param name that of the folder with its card
/// @param items its tasks or stages
/// @param failure the notes on the student's files and the first failure, if there are any
/// @param errors the compile errors, with paths in the student's repository
record RowResult(String name, String title, Status status, List<Item> items, String failure, List<CompileError> errors) {

    enum Status { GRADED, NOT_BEGUN, MISSING, DOES_NOT_COMPILE, NOT_GRADED }

    /// A row for which no test has run.
    ///
    /// @param advice what the student should do
    static RowResult untested(String name, String title, Status status, int maximum, String advice) {
        Item whole = new Item("all", title, maximum, false, List.of(), advice, false, 0);
        return new RowResult(name, title, status, List.of(whole), advice, List.of());
    }

    int score() {
        return items.stream().mapToInt(Item::score).sum();
    }

    int maximum() {
        return items.stream().mapToInt(Item::points).sum();
    }

    boolean hasFullMarks() {
        return items.stream().allMatch(Item::passed);
    }

    boolean isBegun() {
        return status != Status.NOT_BEGUN && status != Status.MISSING;
    }

    /// A few words for the table.
    String verdict() {
        return switch (status) {
            case GRADED -> hasFullMarks() ? "passed" : items.stream().filter(item -> !item.passed()).map(Item::number)
                    .collect(Collectors.joining(", ", "to do: ", ""));
            case NOT_BEGUN -> "not begun";
            case MISSING -> "missing";
            case DOES_NOT_COMPILE -> "does not compile";
            case NOT_GRADED -> "not graded";
        };
    }
}
