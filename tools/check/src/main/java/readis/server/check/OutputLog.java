package readis.server.check;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the program prints in one run of steps, across its restarts: the beginning, the end, and the heads of its
/// [StackTraces] wherever they are. Thread-safe.
final class OutputLog {

    static final int CHARACTERS_PER_END = 100_000;
    static final int MAX_LINE_BYTES = 1000;

    private final List<String> beginning = new ArrayList<>();
    private final Deque<String> end = new ArrayDeque<>();
    private final StackTraces traces = new StackTraces();
    private int beginningLength;
    private int endLength;
    private long omittedLines;
    private int starts;
    private boolean hasOutput;

    /// Returns a launcher whose programs also print to this log.
    Program.Launcher recording(Program.Launcher launcher) {
        return (flags, output) -> launcher.start(flags, nextStart(output));
    }

    /// The stream for one start of the program. Closing it ends an unfinished line.
    ///
    /// @param copy receives the same bytes
    synchronized OutputStream nextStart(OutputStream copy) {
        starts++;
        keep("-- start " + starts + " of the program --");
        return new LineSplitter(copy);
    }

    private synchronized void add(String line) {
        hasOutput |= !line.isBlank();
        traces.add(line);
        keep(line);
    }

    private void keep(String line) {
        if (beginningLength < CHARACTERS_PER_END) {
            beginning.add(line);
            beginningLength += line.length() + 1;
            return;
        }
        end.addLast(line);
        endLength += line.length() + 1;
        while (endLength > CHARACTERS_PER_END) {
            endLength -= end.removeFirst().length() + 1;
            omittedLines++;
        }
    }

    /// Everything that was kept; empty if the program has printed nothing.
    synchronized String text() {
        List<String> gap = omittedLines == 0 ? List.of() : List.of("-- " + omittedLines + " lines are left out --");
        return hasOutput ? plain(Stream.of(beginning, gap, List.copyOf(end)).flatMap(List::stream)) : "";
    }

    /// The last lines, after the heads of the stack traces that they do not show.
    synchronized String excerpt(String lastLines) {
        return traces.heads().stream().filter(head -> !shows(lastLines, head))
                .map(head -> plain(head.stream()) + "-- later --\n").collect(Collectors.joining()) + lastLines;
    }

    private static boolean shows(String text, List<String> head) {
        return head.stream().filter(line -> !line.equals(StackTraces.GAP)).map(RecentOutput::plain).allMatch(text::contains);
    }

    private static String plain(Stream<String> lines) {
        return lines.map(line -> RecentOutput.plain(line) + "\n").collect(Collectors.joining());
    }

    /// One per process, so that two instances of the program do not mix their lines.
    private final class LineSplitter extends OutputStream {

        private final OutputStream copy;
        private final byte[] line = new byte[MAX_LINE_BYTES];
        private long lineLength;

        LineSplitter(OutputStream copy) {
            this.copy = copy;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            copy.write(bytes, offset, length);
            for (int i = offset; i < offset + length; i++) {
                if (bytes[i] == '\n') {
                    endLine();
                } else {
                    append(bytes[i]);
                }
            }
        }

        private void append(byte value) {
            if (lineLength < line.length) {
                line[(int) lineLength] = value;
            }
            lineLength++;
        }

        private void endLine() {
            String text = new String(line, 0, (int) Math.min(lineLength, line.length), StandardCharsets.UTF_8);
            add(lineLength > line.length ? text + "... <" + lineLength + " bytes>" : text.stripTrailing());
            lineLength = 0;
        }

        @Override
        public void close() {
            if (lineLength > 0) {
                endLine();
            }
        }
    }
}
