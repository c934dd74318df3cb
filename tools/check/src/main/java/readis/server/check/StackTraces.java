package readis.server.check;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds Java's stack traces in a stream of lines, and keeps the heads of two: the first often explains those that follow,
/// and the last is the crash. A head has the exception and its root cause, each with its top frames.
final class StackTraces {

    /// Stands for lines that are left out.
    static final String GAP = "\t...";

    private static final String CAUSE = "Caused by: ";
    private static final String UNCAUGHT = "Exception in thread \"";
    private static final Pattern EXCEPTION = Pattern.compile("[\\w.$]*(Exception|Error)(:|$)");
    /// How an exception of any name is printed. Ordinary output can look the same, so a frame must follow at once.
    private static final Pattern CLASS_NAME = Pattern.compile("([\\w.]+\\.)?[A-Z][a-z][\\w$]*(:|$)");
    /// An exception after other output on its line.
    private static final Pattern EXCEPTION_IN_LINE = Pattern.compile("\\w(Exception|Error)(:|$)");
    /// The frames of a suppressed exception are indented further, and so ignored.
    private static final String FRAME = "\tat ";
    /// As in `... 7 more`, which may be all that a cause has.
    private static final String SHARED_FRAMES = "\t... ";
    private static final Pattern JDK_FRAME = Pattern.compile(FRAME + "(java|jdk)\\.");
    private static final int TOP_FRAMES = 3;
    private static final int OWN_FRAMES = 5;

    /// Each has an exception, followed by its deepest cause if there is one.
    private List<Section> first = List.of();
    private List<Section> last = List.of();
    /// The line that has named an exception since the last frame, or empty. More lines of its message may follow it.
    private String exception = "";
    private String previous = "";

    void add(String line) {
        if (line.startsWith(FRAME) || line.startsWith(SHARED_FRAMES)) {
            addFrame(line);
        } else if (line.contains(UNCAUGHT) || line.startsWith(CAUSE) || EXCEPTION.matcher(line).lookingAt()) {
            exception = line;
        }
        previous = line;
    }

    /// A frame that follows no exception continues the trace, into which another thread has printed.
    private void addFrame(String frame) {
        if (!exception.isEmpty() && !exception.equals(previous)) {
            begin(List.of(exception, GAP, previous));
        } else if (!exception.isEmpty() || last.isEmpty() || mayNameException(previous)) {
            begin(List.of(previous));
        }
        exception = "";
        last.getLast().add(frame);
    }

    private static boolean mayNameException(String line) {
        return !line.startsWith("\t") && (CLASS_NAME.matcher(line).lookingAt() || EXCEPTION_IN_LINE.matcher(line).find());
    }

    private void begin(List<String> heading) {
        Section section = new Section(heading);
        boolean isCause = heading.getFirst().startsWith(CAUSE) && !last.isEmpty();
        if (!isCause && first.isEmpty()) {
            first = last;
        }
        last = isCause ? List.of(last.getFirst(), section) : List.of(section);
    }

    /// The lines of at most two heads.
    List<List<String>> heads() {
        return Stream.of(first, last).filter(trace -> !trace.isEmpty())
                .map(trace -> trace.stream().flatMap(section -> section.lines.stream()).toList()).distinct().toList();
    }

    /// One exception with its top frames, and the program's own first frames however deep in the JDK it was thrown.
    private static final class Section {

        private final List<String> lines;
        private long frames;
        private int ownFrames;

        Section(List<String> heading) {
            lines = new ArrayList<>(heading);
        }

        void add(String frame) {
            frames++;
            if (ownFrames < OWN_FRAMES && !JDK_FRAME.matcher(frame).lookingAt()) {
                ownFrames++;
                lines.add(frame);
            } else if (frames <= TOP_FRAMES) {
                lines.add(frame);
            } else if (!lines.getLast().equals(GAP)) {
                lines.add(GAP);
            }
        }
    }
}
