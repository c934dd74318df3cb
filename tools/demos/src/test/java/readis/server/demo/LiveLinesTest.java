package readis.server.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class LiveLinesTest {

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final Screen screen = new Screen();

    private void show(LiveLines display, String... lines) {
        display.show(List.of(lines));
        screen.draw(output.toString(StandardCharsets.UTF_8));
        output.reset();
    }

    /// A person types `70` while the map changes, then the rest and Enter.
    @Test
    void usage() {
        LiveLines display = new LiveLines(new PrintStream(output), true);
        screen.draw("$ cluster\n");
        show(display, "slots 7000", "slots 7001");
        screen.draw("70");
        show(display, "slots 7000 (down)", "slots 7001");
        assertThat(screen.lines).containsExactly("$ cluster", "slots 7000 (down)", "slots 7001", "70");
        screen.draw("00\n");
        display.removeInput();
        show(display, "slots 7002", "slots 7001");
        assertThat(screen.lines).containsExactly("$ cluster", "slots 7002", "slots 7001", "");
        show(display, "slots 7002", "slots 7001", "none 7003");
        assertThat(screen.lines).containsExactly("$ cluster", "slots 7002", "slots 7001", "none 7003", "");
    }

    @Test
    void elsewhereEachChangeIsPrintedOnce() {
        LiveLines display = new LiveLines(new PrintStream(output), false);
        display.show(List.of("slots 7000"));
        display.show(List.of("slots 7000"));
        display.show(List.of("slots 7001"));
        assertThat(output.toString(StandardCharsets.UTF_8)).isEqualTo("slots 7000\nslots 7001\n");
    }

    /// As much of a terminal as is needed.
    private static final class Screen {

        private static final Pattern PART = Pattern.compile("\033(\\[\\??(\\d*)[A-Za-z]|[78])|\n|[^\033\n]+");

        private final List<String> lines = new ArrayList<>(List.of(""));
        private int row;
        private int column;
        private int keptRow;
        private int keptColumn;

        void draw(String text) {
            Matcher parts = PART.matcher(text);
            while (parts.find()) {
                draw(parts.group(), parts.group(2));
            }
        }

        private void draw(String part, String count) {
            if (part.equals("\n")) {
                row++;
                column = 0;
                if (row == lines.size()) {
                    lines.add("");
                }
            } else if (!part.startsWith("\033")) {
                String line = lines.get(row);
                int end = column + part.length();
                lines.set(row, line.substring(0, column) + part + line.substring(Math.min(end, line.length())));
                column = end;
            } else {
                applyEscape(part.substring(part.length() - 1), count);
            }
        }

        private void applyEscape(String order, String count) {
            switch (order) {
                case "F" -> {
                    row -= Integer.parseInt(count);
                    column = 0;
                }
                case "K" -> lines.set(row, lines.get(row).substring(0, column));
                case "J" -> {
                    lines.subList(row + 1, lines.size()).clear();
                    lines.set(row, lines.get(row).substring(0, column));
                }
                case "7" -> {
                    keptRow = row;
                    keptColumn = column;
                }
                case "8" -> {
                    row = keptRow;
                    column = keptColumn;
                }
                default -> {
                    // whether long lines are cut
                }
            }
        }
    }
}
