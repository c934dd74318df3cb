package readis.kit;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import readis.kit.ScoreCard.TaskResult;

/// The score card for people at a terminal.
///
///     03a · Lazy expiry                                             60 / 100
///      ok 1  A key past its deadline is invisible to GET       20/20   EXP-1
///      X  3  SET discards any earlier deadline                  0/25   EXP-2
///
/// Below the table each lost task that has been begun says what went wrong, which law is broken, and where to read on.
final class CardText {

    private static final int TITLE = 50;
    private static final int WIDTH = 110;
    private static final int MOST_LINES = 14;

    private final ScoreCard card;
    private final LawTexts laws;

    CardText(ScoreCard card, LawTexts laws) {
        this.card = card;
        this.laws = laws;
    }

    /// The whole card.
    String text() {
        StringBuilder text = new StringBuilder("%-54s %4d / %d\n".formatted(
                card.exercise().heading(), card.score(), card.most()));
        card.tasks().forEach(result -> text.append(row(result)).append('\n'));
        if (!card.errors().isEmpty()) {
            text.append(compileErrors());
        }
        Map<List<String>, Integer> told = new HashMap<>();
        for (TaskResult result : card.errors().isEmpty() ? card.tasks() : List.<TaskResult>of()) {
            if (!result.isPassed()) {
                Integer before = told.putIfAbsent(complaints(result), result.task().number());
                text.append('\n').append(before == null ? explanation(result, MOST_LINES) + others(result)
                        : " Task %d: same failure as task %d.\n".formatted(result.task().number(), before));
            }
        }
        if (card.score() == card.most()) {
            text.append("\n Full score.").append(Files.exists(card.exercise().folder().resolve("AFTER.md"))
                    ? " See AFTER.md for how Readis does it and for further questions.\n" : "\n");
        }
        return text.toString();
    }

    /// What is wrong, and where: two tasks that are lost for one reason, such as a property that is false, have the same.
    private static List<String> complaints(TaskResult result) {
        return Stream.concat(Stream.of(result.trouble()), result.failures().stream().flatMap(failure ->
                Stream.of(failure.stub(), failure.place(), failure.message()))).toList();
    }

    private static String row(TaskResult result) {
        String title = result.task().title();
        String shown = title.length() <= TITLE ? title : title.substring(0, TITLE - 3) + "...";
        return " %s %d  %-50s %6s   %s".formatted(result.isPassed() ? "ok" : "X ", result.task().number(), shown,
                result.score() + "/" + result.task().points(), String.join(", ", result.task().laws())).stripTrailing();
    }

    private String compileErrors() {
        StringBuilder text = new StringBuilder("\n The code does not compile, so no tests were run.\n");
        String folder = card.exercise().folder().toString();
        card.errors().forEach(error -> text.append('\n').append(indented(error.text(folder).lines().toList(), 2)));
        return text.toString();
    }

    /// How to see what else went wrong in a task, if there is more.
    private String others(TaskResult result) {
        int others = result.failures().size() - 1;
        return others < 1 ? "" : " And %d more: ../grade %s --explain %d\n".formatted(
                others, card.exercise().id(), result.task().number());
    }

    /// What went wrong in one task: the first failure of it.
    ///
    /// @param mostLines how many lines of a failure to show at most
    String explanation(TaskResult result, int mostLines) {
        String name = " Task " + result.task().number() + ": ";
        if (result.isPassed()) {
            return name + "passed.\n";
        }
        if (!result.stub().isEmpty()) {
            return name + "not written yet (" + result.stub() + ")\n";
        }
        StringBuilder text = new StringBuilder();
        if (!result.trouble().isEmpty()) {
            text.append(name).append(result.trouble()).append(".\n");
        } else if (result.outcomes().isEmpty()) {
            text.append(name).append("no test was found.\n");
        }
        if (!result.failures().isEmpty()) {
            text.append(failure(name, result.failures().getFirst(), mostLines));
        }
        return text.append(signposts(result)).toString();
    }

    /// One failed test: how it came about and what was wrong.
    static String failure(String name, Outcome failure, int mostLines) {
        StringBuilder text = new StringBuilder(name).append(failure.test());
        if (!failure.sample().isEmpty()) {
            String shrunk = failure.shrunkFrom() > failure.sample().size()
                    ? " (shrunk from %d lines to %d)".formatted(failure.shrunkFrom(), failure.sample().size()) : "";
            text.append(" fails").append(shrunk).append(":\n").append(indented(cut(failure.sample(), mostLines), 4));
        } else {
            text.append(failure.place().isEmpty() ? "" : " (" + failure.place() + ")").append(":\n");
        }
        List<String> message = failure.message().lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
        return text.append(indented(cut(message, mostLines), 3)).toString();
    }

    private String signposts(TaskResult result) {
        StringBuilder text = new StringBuilder();
        result.task().laws().forEach(law -> text.append(' ').append(wrapped(laws.line(law))).append('\n'));
        String read = result.task().read().isEmpty() ? "" : "Read: " + result.task().read() + "   ";
        return text.append(' ').append(read).append("Hints: HINTS.md#task-").append(result.task().number()).append('\n')
                .toString();
    }

    private static List<String> cut(List<String> lines, int most) {
        if (lines.size() <= most) {
            return lines;
        }
        List<String> shown = new ArrayList<>(lines.subList(0, most));
        shown.add("... (%d more lines)".formatted(lines.size() - most));
        return shown;
    }

    private static String indented(List<String> lines, int indent) {
        StringBuilder text = new StringBuilder();
        lines.forEach(line -> text.append(" ".repeat(indent)).append(line.length() <= 2 * WIDTH ? line
                : line.substring(0, 2 * WIDTH) + "...").append('\n'));
        return text.toString();
    }

    private static String wrapped(String sentence) {
        StringBuilder text = new StringBuilder();
        int width = 0;
        for (String word : sentence.split(" ")) {
            if (width + word.length() > WIDTH) {
                text.append("\n  ");
                width = 0;
            }
            text.append(text.isEmpty() ? "" : " ").append(word);
            width += word.length() + 1;
        }
        return text.toString();
    }
}
