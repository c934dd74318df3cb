package readis.report;

import java.util.regex.Pattern;

/// Quotes a student's text in Markdown, so that it stays text.
public final class Markdown {

    private static final Pattern BACKTICKS = Pattern.compile("`{3,}");

    private Markdown() {
    }

    /// For a heading or a table's cell.
    public static String inline(String text) {
        return Report.printable(text).replace('\n', ' ').replaceAll("[\\\\|<\\[*_`&]", "\\\\$0");
    }

    /// The fence is longer than any in the text.
    public static String codeBlock(String text) {
        int longest = BACKTICKS.matcher(text).results().mapToInt(run -> run.group().length()).max().orElse(2);
        String fence = "`".repeat(longest + 1);
        return fence + "\n" + Report.printable(text).stripTrailing() + "\n" + fence + "\n";
    }
}
