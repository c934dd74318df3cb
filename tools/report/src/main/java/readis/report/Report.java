package readis.report;

import java.util.List;

/// The result of grading one piece of work, independent of how it was tested.
///
///     03a · Lazy expiry                                        20 / 45
///      ok 1  A key past its deadline is invisible to GET         20/20   EXP-1
///      X  2  SET discards any earlier deadline                    0/25   EXP-2
///
/// @param suite the class name of the test cases in JUnit XML, such as `exercise 03a`
/// @param unit what one item is called, such as `task` or `stage`
/// @param notice text about the whole run, such as compiler errors; it follows the table, and Gradescope shows it at once
/// @param details the rest of the card, usually the first failures
public record Report(String suite, String heading, String unit, List<Item> items, String notice, String details) {

    private static final int TITLE_WIDTH = 50;

    /// One row of the card, which earns all of its points if it has passed.
    ///
    /// @param output what Gradescope and JUnit XML show for this item
    /// @param hidden whether Gradescope withholds the item until the due date
    /// @param score with part marks, more than 0 although it has failed
    public record Item(String number, String title, int points, boolean passed, List<String> tags, String output,
            boolean hidden, long millis, double score) {

        /// For a row that earns all of its points or none.
        public Item(String number, String title, int points, boolean passed, List<String> tags, String output,
                boolean hidden, long millis) {
            this(number, title, points, passed, tags, output, hidden, millis, passed ? points : 0);
        }
    }

    public double score() {
        return Points.sum(items.stream().map(Item::score));
    }

    public int maxScore() {
        return items.stream().mapToInt(Item::points).sum();
    }

    /// The card for a terminal.
    public String text() {
        int numberWidth = items.stream().mapToInt(item -> item.number().length()).max().orElse(1);
        StringBuilder text = new StringBuilder(padded(heading, TITLE_WIDTH + 3 + numberWidth));
        text.append(" %4s / %s\n".formatted(Points.text(score()), maxScore()));
        items.forEach(item -> text.append(row(item, numberWidth)).append('\n'));
        return printable(text + notice + details);
    }

    private static String row(Item item, int numberWidth) {
        String title = item.title().length() <= TITLE_WIDTH ? item.title()
                : item.title().substring(0, TITLE_WIDTH - 3) + "...";
        return " %s %s  %s %6s   %s".formatted(item.passed() ? "ok" : "X ", padded(item.number(), numberWidth),
                padded(title, TITLE_WIDTH), Points.text(item.score()) + "/" + item.points(),
                String.join(", ", item.tags())).stripTrailing();
    }

    private static String padded(String text, int width) {
        return text + " ".repeat(Math.max(0, width - text.length()));
    }

    /// Escapes the characters that a terminal would interpret or an XML parser reject. Line feeds and tabs stay.
    public static String printable(String text) {
        StringBuilder result = new StringBuilder();
        text.codePoints().forEach(code -> {
            if (Character.isISOControl(code) && code != '\n' && code != '\t') {
                result.append("\\x%02x".formatted(code));
            } else if (Character.getType(code) == Character.SURROGATE || code == 0xFFFE || code == 0xFFFF) {
                result.append("\\u%04x".formatted(code));
            } else {
                result.appendCodePoint(code);
            }
        });
        return result.toString();
    }
}
