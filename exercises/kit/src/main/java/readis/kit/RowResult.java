package readis.kit;

import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Collectors;
import readis.report.Points;
import readis.report.Report.Item;

/// What a student gets for one row of a week.
///
/// @param name that of the folder with its card
/// @param items its tasks or stages
/// @param failure the notes on the student's files and the first failure, if there are any
/// @param errors the compile errors, with paths in the student's repository
/// @param maximum what the row is worth; the items keep the grader's points
record RowResult(String name, String title, Status status, List<Item> items, String failure, List<CompileError> errors,
        BigDecimal maximum) {

    enum Status { GRADED, NOT_BEGUN, MISSING, DOES_NOT_COMPILE, NOT_GRADED }

    /// A row that is worth the points of its items.
    RowResult(String name, String title, Status status, List<Item> items, String failure, List<CompileError> errors) {
        this(name, title, status, items, failure, errors, BigDecimal.valueOf(points(items)));
    }

    /// A row for which no test has run.
    ///
    /// @param advice what the student should do
    static RowResult untested(String name, String title, Status status, int maximum, String advice) {
        Item whole = new Item("all", title, maximum, false, List.of(), advice, false, 0);
        return new RowResult(name, title, status, List.of(whole), advice, List.of());
    }

    RowResult scaledTo(BigDecimal points) {
        return new RowResult(name, title, status, items, failure, errors, points);
    }

    /// Rounded as `--scale` rounds the marks of a class.
    BigDecimal score() {
        double earned = Points.sum(items.stream().map(Item::score));
        return earned == 0 ? BigDecimal.ZERO : Points.scale(earned, points(items), maximum);
    }

    private static int points(List<Item> items) {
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
