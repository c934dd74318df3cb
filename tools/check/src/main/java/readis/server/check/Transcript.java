package readis.server.check;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import readis.protocol.Reply;

/// What happened in one run of a stage's steps. Each line belongs to a step, so that a report can show some steps only.
/// Thread-safe.
final class Transcript {

    /// The step of the lines before the first one: the start of a program that gets no flags.
    static final int BEFORE_FIRST_STEP = -1;
    /// Beyond this, the oldest lines are dropped. A program can add lines without end, by asking its replicas for ACKs.
    static final int MAX_LINES = 10_000;
    private static final int MAX_COLUMNS = 400;

    /// @param isEarlierRound whether a loop has gone on to another round since
    private record Line(int step, String text, boolean isEarlierRound) {
    }

    private final List<Line> lines = new ArrayList<>();
    private final Set<Integer> skippedSteps = new HashSet<>();
    private int step = BEFORE_FIRST_STEP;
    private int dropped;

    /// The following lines belong to the step with this index.
    synchronized void begin(int index) {
        step = index;
    }

    synchronized void add(String text) {
        lines.add(new Line(step, text.length() > MAX_COLUMNS ? text.substring(0, MAX_COLUMNS) + "..." : text, false));
        if (lines.size() > MAX_LINES) {
            lines.removeFirst();
            dropped++;
        }
    }

    void add(Reply reply) {
        Resp.show(reply).forEach(this::add);
    }

    /// Records that the condition of the current step does not hold.
    synchronized void skip() {
        add("(so the steps that depend on this are skipped)");
        skippedSteps.add(step);
    }

    synchronized boolean wasSkipped(int index) {
        return skippedSteps.contains(index);
    }

    /// The position of the next line.
    synchronized int position() {
        return dropped + lines.size();
    }

    synchronized void removeFrom(int position) {
        linesFrom(position).clear();
    }

    /// Leaves these lines out of every excerpt.
    synchronized void endRoundFrom(int position) {
        linesFrom(position).replaceAll(line -> new Line(line.step(), line.text(), true));
    }

    private List<Line> linesFrom(int position) {
        return lines.subList(Math.max(0, position - dropped), lines.size());
    }

    /// A copy without the lines of one step.
    synchronized Transcript without(int index) {
        Transcript copy = new Transcript();
        lines.stream().filter(line -> line.step() != index).forEach(copy.lines::add);
        copy.dropped = dropped;
        return copy;
    }

    synchronized String text() {
        return join(_ -> true, _ -> true);
    }

    /// All lines of the set-up, and the last `maxLines` of the other steps that are shown.
    synchronized String excerpt(IntPredicate isSetUp, IntPredicate isShown, int maxLines) {
        Predicate<Line> isLastRound = line -> !line.isEarlierRound();
        List<Integer> shown = IntStream.range(0, lines.size())
                .filter(i -> isShown.test(lines.get(i).step()) && isLastRound.test(lines.get(i))).boxed().toList();
        Set<Integer> last = Set.copyOf(shown.subList(Math.max(0, shown.size() - maxLines), shown.size()));
        return join(isLastRound, i -> isSetUp.test(lines.get(i).step()) || last.contains(i));
    }

    /// Replaces each run of lines that count but are not kept by their number.
    private String join(Predicate<Line> counts, IntPredicate isKept) {
        List<String> kept = new ArrayList<>();
        int leftOut = dropped;
        for (int i = 0; i < lines.size(); i++) {
            if (!counts.test(lines.get(i))) {
                continue;
            }
            if (!isKept.test(i)) {
                leftOut++;
                continue;
            }
            if (leftOut > 0) {
                kept.add("(" + leftOut + (leftOut == 1 ? " line" : " lines") + " left out)");
            }
            leftOut = 0;
            kept.add(lines.get(i).text());
        }
        return String.join("\n", kept);
    }
}
