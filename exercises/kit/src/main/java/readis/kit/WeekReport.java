package readis.kit;

import java.math.BigDecimal;
import java.util.List;
import readis.kit.RowResult.Status;
import readis.report.Markdown;
import readis.report.Report;
import readis.report.Report.Item;
import readis.report.ReportFiles;

/// The result of `grade --week`: a table of the rows, and then the first failure of each.
///
///     Week 3 · The course                             81 / 201
///      ok tiny · stage yt03                              1/1     passed
///      X  02a · A dict that never stops the world       80/100   to do: 4
///      X  03a · Lazy expiry                              0/100   not begun
///
/// @param conclusion the sentence below the table
record WeekReport(String heading, List<RowResult> rows, boolean isSuccess, String conclusion) {

    /// GitHub drops a summary of more than 1 MB.
    private static final int MAX_FAILURE_LENGTH = 15_000;

    static WeekReport ofWeek(String heading, List<RowResult> rows) {
        boolean isComplete = rows.stream().allMatch(RowResult::hasFullMarks);
        return new WeekReport(heading, rows, isComplete, isComplete ? "Full marks." : "This week is not complete yet.");
    }

    static WeekReport ofProgress(List<RowResult> begun) {
        return new WeekReport(begun.isEmpty() ? "No work started yet" : "Work started so far", begun,
                begun.stream().noneMatch(row -> row.status() == Status.DOES_NOT_COMPILE),
                "No week is chosen, so only a compile error fails the run. To choose one, write its number into %s."
                        .formatted(WeekName.FILE));
    }

    List<CompileError> errors() {
        return rows.stream().flatMap(row -> row.errors().stream()).toList();
    }

    /// For a terminal.
    String text() {
        int width = rows.stream().mapToInt(row -> row.title().length()).reduce(heading.length(), Math::max);
        int digits = rows.stream().mapToInt(row -> plain(row.score()).length()).reduce(4, Math::max);
        String format = " %s %s  %" + digits + "s/%-4s  %s\n";
        StringBuilder text = new StringBuilder("%s     %4s / %s\n".formatted(padded(heading, width), score(), maximum()));
        rows.forEach(row -> text.append(format.formatted(row.hasFullMarks() ? "ok" : "X ",
                padded(row.title(), width), plain(row.score()), plain(row.maximum()), row.verdict())));
        text.append('\n').append(conclusion).append('\n');
        explained().forEach(row -> text.append("\n--- %s ---\n\n%s\n".formatted(row.title(), failure(row))));
        return Report.printable(text.toString());
    }

    /// For a CI job's page.
    String markdown() {
        StringBuilder page = new StringBuilder("| | %s | %s / %s | |\n|---|---|---|---|\n".formatted(
                Markdown.inline(heading), score(), maximum()));
        rows.forEach(row -> page.append("| %s | %s | %s / %s | %s |\n".formatted(row.hasFullMarks() ? "✓" : "✗",
                Markdown.inline(row.title()), plain(row.score()), plain(row.maximum()), Markdown.inline(row.verdict()))));
        page.append('\n').append(conclusion).append('\n');
        explained().stream().filter(row -> row.status() != Status.NOT_BEGUN).forEach(row ->
                page.append("\n### %s\n\n%s".formatted(Markdown.inline(row.title()), Markdown.codeBlock(failure(row)))));
        return page.toString();
    }

    /// One test case per task or stage.
    String junit() {
        List<Item> items = rows.stream().flatMap(row -> row.items().stream().map(item -> new Item(
                row.name() + "/" + item.number(), item.title(), item.points(), item.passed(), item.tags(), item.output(),
                item.hidden(), item.millis(), item.score()))).toList();
        return ReportFiles.junit(new Report("readis grade", heading, "task", items, "", ""));
    }

    private List<RowResult> explained() {
        return rows.stream().filter(row -> !row.failure().isBlank()).toList();
    }

    private static String failure(RowResult row) {
        String text = row.failure().replaceFirst("^\n+", "").stripTrailing();
        return text.length() <= MAX_FAILURE_LENGTH ? text
                : text.substring(0, MAX_FAILURE_LENGTH) + "\n... The rest is in " + row.name() + "/card.txt.";
    }

    private String score() {
        return plain(rows.stream().map(RowResult::score).reduce(BigDecimal.ZERO, BigDecimal::add));
    }

    private String maximum() {
        return plain(rows.stream().map(RowResult::maximum).reduce(BigDecimal.ZERO, BigDecimal::add));
    }

    private static String plain(BigDecimal points) {
        return points.stripTrailingZeros().toPlainString();
    }

    private static String padded(String text, int width) {
        return text + " ".repeat(width - text.length());
    }
}
