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
        keep("-- run " + starts + " of the program --");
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
        List<String> gap = omittedLines == 0 ? List.of() : List.of("-- " + omittedLines + " lines omitted --");
        return hasOutput ? plain(Stream.of(beginning, gap, List.copyOf(end)).flatMap(List::stream)) : "";
    }

    /// A [#text] without the lines that mark each start.
    static String withoutHeadings(String text) {
        return text.replaceAll("(?m)^-- run \\d+ of the program --\n", "");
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

    /// One per process, so that two instances of the program do not mix their lines. A long line keeps both of its
    /// ends, because an exception may follow output that had no line break.
    private final class LineSplitter extends OutputStream {

        private static final int HALF = MAX_LINE_BYTES / 2;

        private final OutputStream copy;
        /// Its second half is a ring buffer.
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
            line[index(lineLength)] = value;
            lineLength++;
        }

        private static int index(long position) {
            return (int) (position < HALF ? position : HALF + position % HALF);
        }

        private String text(long from, long to) {
            byte[] bytes = new byte[(int) (to - from)];
            for (int i = 0; i < bytes.length; i++) {
                bytes[i] = line[index(from + i)];
            }
            return new String(bytes, StandardCharsets.UTF_8);
        }

        private void endLine() {
            long omitted = lineLength - line.length;
            String kept = omitted <= 0 ? text(0, lineLength)
                    : text(0, HALF) + " <" + omitted + " bytes> " + text(HALF + omitted, lineLength);
            add(kept.stripTrailing());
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
