package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.Tuple;
import readis.laws.Law;

/// Types into the real program on a pseudo-terminal, and compares the screen and the requests with a model of the line.
///
/// The pauses vary the interleaving. The expected result depends neither on them nor on the machine's speed.
@Tag("ci")
class TypingProperties {

    /// Longer than JLine's default wait for the rest of an escape sequence.
    private static final Duration PAUSE = Duration.ofMillis(150);
    private static final String MESSAGE = "*3\r\n$7\r\nmessage\r\n$1\r\na\r\n$4\r\nnews\r\n";
    private static final String UP = "\033[A";

    private enum Moment { AT_ONCE, DURING_A_COMMAND, AMONG_MESSAGES }

    private enum Edit { INSERT, LEFT, RIGHT, HOME, END, BACKSPACE, DELETE, NONE }

    /// @param sent what the terminal sends, with a pause at each `|`
    private record Key(Edit edit, String text, String sent) {
        @Override
        public String toString() {
            return sent.replace("\033", "\\e").replace("\177", "^?").replace("\b", "^H").replace("\002", "^B");
        }
    }

    private record Line(Moment moment, List<Key> keys, String enter) {
    }

    /// @param ups how often Up is pressed first, as far as the history goes
    private record Revision(int ups, List<Key> keys) {
    }

    /// Not shrunk, because each try starts a JVM.
    @Property(tries = 10, edgeCases = EdgeCasesMode.NONE, shrinking = ShrinkingMode.OFF)
    @Law("CLI-10")
    void theServerReceivesWhatWasTyped(@ForAll("types") String type, @ForAll("earlyLines") List<String> early,
            @ForAll("lines") List<Line> lines) throws IOException {
        List<String> expected = new ArrayList<>(early);
        try (RecordingServer server = new RecordingServer(); ReplProcess repl = new ReplProcess()) {
            for (String line : early) {
                repl.type(line + "\r");
            }
            Process process = repl.start(server.port(), type);
            repl.awaitText(server.port() + "> ");
            for (Line line : lines) {
                if (line.moment() != Moment.AT_ONCE) {
                    String command = line.moment() == Moment.DURING_A_COMMAND ? "BLPOP" : "SUBSCRIBE a";
                    expected.add(command);
                    repl.type(command + "\r");
                    awaitAll(expected, repl, server);
                }
                type(line, repl, server);
                expected.add(edited("", line.keys()));
                expected.removeIf(String::isEmpty);
            }
            awaitAll(expected, repl, server);
            repl.type("\004");
            repl.await("the REPL ends", () -> !process.isAlive());
            assertThat(server.received()).containsExactlyElementsOf(expected);
        }
    }

    /// The screen is checked after each key, since the next one could be Enter. No line is long enough to wrap.
    @Property(tries = 4, edgeCases = EdgeCasesMode.NONE, shrinking = ShrinkingMode.OFF)
    @Law("CLI-11")
    void theScreenShowsTheLineThatEnterSends(@ForAll("revisions") List<Revision> revisions) throws IOException {
        List<String> sent = new ArrayList<>();
        List<String> history = new ArrayList<>();
        try (RecordingServer server = new RecordingServer(); ReplProcess repl = new ReplProcess()) {
            repl.start(server.port(), "screen");
            for (Revision revision : revisions) {
                awaitLine("", repl);
                String recalled = recall(history.reversed().stream().limit(revision.ups()).toList(), repl);
                String line = edit(recalled, revision.keys(), repl);
                repl.type("\r");
                if (!line.isEmpty()) {
                    sent.add(line);
                    remember(line, history);
                }
                awaitAll(sent, repl, server);
            }
        }
    }

    /// A line that repeats the previous one gets no entry.
    private static void remember(String line, List<String> history) {
        if (history.isEmpty() || !history.getLast().equals(line)) {
            history.add(line);
        }
    }

    /// Presses Up for each of these lines, and returns the last.
    private static String recall(List<String> newestFirst, ReplProcess repl) throws IOException {
        for (String line : newestFirst) {
            repl.type(UP);
            awaitLine(line, repl);
        }
        return newestFirst.isEmpty() ? "" : newestFirst.getLast();
    }

    private static String edit(String start, List<Key> keys, ReplProcess repl) throws IOException {
        for (int count = 1; count <= keys.size(); count++) {
            repl.type(keys.get(count - 1).sent());
            awaitLine(edited(start, keys.subList(0, count)), repl);
        }
        return edited(start, keys);
    }

    private static void awaitLine(String line, ReplProcess repl) {
        String rowEnd = ("> " + line).stripTrailing();
        repl.await("the prompt is followed by '" + line + "'", () -> repl.currentRow().endsWith(rowEnd));
    }

    /// Fails at the first wrong request, without waiting for the rest.
    private static void awaitAll(List<String> expected, ReplProcess repl, RecordingServer server) {
        repl.await(expected + " arrive", () -> {
            List<String> received = List.copyOf(server.received());
            assertThat(received).containsExactlyElementsOf(expected.stream().limit(received.size()).toList());
            return received.size() == expected.size();
        });
    }

    private static void type(Line line, ReplProcess repl, RecordingServer server) throws IOException {
        for (Key key : line.keys()) {
            String[] parts = key.sent().split("\\|", -1);
            repl.type(parts[0]);
            if (parts.length > 1) {
                LockSupport.parkNanos(PAUSE.toNanos());
                repl.type(parts[1]);
            }
            repl.answerQueries();
            if (line.moment() == Moment.AMONG_MESSAGES) {
                server.send(MESSAGE);
            }
        }
        repl.type(line.enter());
        if (line.moment() == Moment.DURING_A_COMMAND) {
            server.send("+OK\r\n");
        }
    }

    /// The model: the line after `keys`, starting with the cursor at the end of `start`.
    private static String edited(String start, List<Key> keys) {
        List<String> line = new ArrayList<>(start.codePoints().mapToObj(Character::toString).toList());
        int cursor = line.size();
        for (Key key : keys) {
            switch (key.edit()) {
                case INSERT -> line.add(cursor++, key.text());
                case LEFT -> cursor = Math.max(0, cursor - 1);
                case RIGHT -> cursor = Math.min(line.size(), cursor + 1);
                case HOME -> cursor = 0;
                case END -> cursor = line.size();
                case BACKSPACE -> {
                    line.subList(Math.max(0, cursor - 1), cursor).clear();
                    cursor = Math.max(0, cursor - 1);
                }
                case DELETE -> line.subList(cursor, Math.min(line.size(), cursor + 1)).clear();
                case NONE -> { }
            }
        }
        return String.join("", line);
    }

    @Provide
    Arbitrary<String> types() {
        return Arbitraries.of("xterm-256color", "screen", "rxvt", "linux", "not-installed");
    }

    /// Without edits, which are the terminal driver's job until the REPL has started.
    @Provide
    Arbitrary<List<String>> earlyLines() {
        return Arbitraries.of("SELECT 3", "SET k é").list().ofMaxSize(3);
    }

    /// A line has one word, so that no edit turns it into a repetition or a command of the REPL itself.
    @Provide
    Arbitrary<List<Line>> lines() {
        return Combinators.combine(Arbitraries.of(Moment.class), keys().list().ofMaxSize(12),
                Arbitraries.of("\r", "\n", "\033OM")).as(Line::new).list().ofMinSize(6).ofMaxSize(12);
    }

    /// Few keys, so that neighbours in the history are similar. In UTF-16, 😀 shares its first half with 😢, and its second
    /// half with 𠈀.
    @Provide
    Arbitrary<List<Revision>> revisions() {
        Arbitrary<Key> text = Arbitraries.of("k", "é", "中", "😀", "😢", "𠈀").map(it -> new Key(Edit.INSERT, it, it));
        Arbitrary<Key> edits = Arbitraries.of(new Key(Edit.LEFT, "", "\033[D"), new Key(Edit.HOME, "", "\033[H"),
                new Key(Edit.BACKSPACE, "", "\177"), new Key(Edit.DELETE, "", "\033[3~"));
        Arbitrary<List<Key>> keys = Arbitraries.oneOf(text, edits).list().ofMinSize(1).ofMaxSize(4);
        return Combinators.combine(Arbitraries.of(0, 1, 2, 3), keys).as(Revision::new).list().ofSize(40);
    }

    private static Arbitrary<Key> keys() {
        Arbitrary<Key> text = Arbitraries.of("k", "O", "[", "}", "é", "中", "😀").map(it -> new Key(Edit.INSERT, it, it));
        Arbitrary<Key> keys = Arbitraries.oneOf(text, text, text, text,
                encodings(Edit.INSERT, "4", "4", "\033Ot", "\033[200~4\033[201~"),
                encodings(Edit.LEFT, "", "\033[D", "\033OD", "\002"),
                encodings(Edit.RIGHT, "", "\033[C", "\033OC"),
                encodings(Edit.HOME, "", "\033[H", "\033OH", "\033[1~", "\033[7~"),
                encodings(Edit.END, "", "\033[F", "\033OF", "\033[4~", "\033[8~"),
                encodings(Edit.BACKSPACE, "", "\177", "\b"),
                encodings(Edit.DELETE, "", "\033[3~"),
                // Insert, Shift-Up, F1 on two terminals, rxvt's Shift-Home, and a late answer to the shell's query.
                encodings(Edit.NONE, "", "\033[2~", "\033[1;2A", "\033OP", "\033[[A", "\033[7$", "\033[?62;22c"));
        return Arbitraries.frequencyOf(Tuple.of(15, keys), Tuple.of(1, keys.flatMap(TypingProperties::withPause)));
    }

    private static Arbitrary<Key> encodings(Edit edit, String text, String... sent) {
        return Arbitraries.of(sent).map(sequence -> new Key(edit, text, sequence));
    }

    private static Arbitrary<Key> withPause(Key key) {
        String sent = key.sent();
        return Arbitraries.integers().between(0, sent.codePointCount(0, sent.length()) - 1)
                .map(at -> new Key(key.edit(), key.text(), sent.substring(0, at) + "|" + sent.substring(at)));
    }
}
