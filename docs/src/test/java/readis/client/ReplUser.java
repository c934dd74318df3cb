package readis.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jline.terminal.Size;
import org.jline.terminal.impl.LineDisciplineTerminal;
import org.jline.utils.ScreenTerminal;
import org.jline.utils.ScreenTerminalOutputStream;
import readis.server.InMemoryServer;

/// Presses keys in the real REPL, and reads the screen of a terminal emulator. The prompt always shows the default address.
public final class ReplUser implements AutoCloseable {

    static final String CTRL_C = "\003";

    private static final Pattern PROMPT = Pattern.compile("^(127\\.0\\.0\\.1:6379[^>]*|not connected)>");
    /// Large enough that no transcript wraps or scrolls.
    private static final int COLUMNS = 300;
    private static final int ROWS = 400;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final ScreenTerminal emulator;
    private final LineDisciplineTerminal terminal;
    private final ReplSession session;
    private final CompletableFuture<Void> loop;
    private int linesEntered;
    private int linesChecked;

    private ReplUser(Dialogue.Connector connector, int columns) {
        emulator = new ScreenTerminal(columns, ROWS);
        try {
            terminal = new LineDisciplineTerminal("test", "screen",
                    new ScreenTerminalOutputStream(emulator, UTF_8, OutputStream.nullOutputStream()), UTF_8);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        terminal.setSize(Size.of(columns, ROWS));
        PrintStream out = new PrintStream(terminal.output());
        session = new ReplSession(Target.DEFAULT, connector, false, ReplyFormatter.TERMINAL, new Screen(out, out), () -> 0);
        session.connect();
        LineEditor editor = Repl.editor(terminal, Optional.empty(), session, false);
        loop = CompletableFuture.runAsync(() -> Repl.run(terminal, editor, session), Thread.ofPlatform().daemon()::start);
        awaitPrompt();
    }

    public static ReplUser at(int port) {
        return at(port, COLUMNS);
    }

    static ReplUser at(int port, int columns) {
        return new ReplUser(_ -> SocketConnection.open(new Address.Tcp("127.0.0.1", port)), columns);
    }

    static ReplUser farFrom(int port) {
        return new ReplUser(_ -> new DelayedConnection(SocketConnection.open(new Address.Tcp("127.0.0.1", port))), COLUMNS);
    }

    public static ReplUser at(InMemoryServer server) {
        return new ReplUser(_ -> new InMemoryConnection(server), COLUMNS);
    }

    /// Enters `line`, and returns all new output once the next prompt is there.
    public String call(String line) {
        enter(line);
        awaitPrompt();
        return read(0);
    }

    /// Enters `line` at the next prompt, without waiting for the reply.
    public void enter(String line) {
        awaitPrompt();
        endLine(line + "\r");
    }

    /// Presses keys of which the last leads to a new prompt.
    void endLine(String keys) {
        linesEntered++;
        press(keys);
    }

    void press(String keys) {
        try {
            terminal.processInputBytes(keys.getBytes(UTF_8));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /// Waits for the prompt that follows the lines entered so far, and returns it with what is typed after it.
    public String awaitPrompt() {
        return awaitScreen("a prompt", this::endsWithNextPrompt).getLast();
    }

    private boolean endsWithNextPrompt(List<String> screen) {
        return screen.stream().filter(PROMPT.asPredicate()).count() > linesEntered
                && PROMPT.matcher(screen.getLast()).find();
    }

    /// Waits for a prompt and at least `lines` new lines of output, and returns all new output.
    public String read(long lines) {
        List<String> output = output(awaitScreen(lines + " more lines",
                screen -> endsWithNextPrompt(screen) && output(screen).size() >= linesChecked + lines));
        String unread = String.join("\n", output.subList(linesChecked, output.size()));
        linesChecked = output.size();
        return unread;
    }

    private static List<String> output(List<String> screen) {
        return screen.stream().filter(line -> !PROMPT.matcher(line).find() && !line.equals(ReplSession.SUBSCRIBED)).toList();
    }

    /// Returns the first screen that meets `condition`.
    List<String> awaitScreen(String what, Predicate<List<String>> condition) {
        CompletableFuture<List<String>> found = new CompletableFuture<>();
        await(TIMEOUT, () -> "the screen shows " + what + ":\n" + String.join("\n", screen()), () -> {
            assertThat(loop).as("the REPL").isNotDone();
            List<String> screen = screen();
            return condition.test(screen) && found.complete(screen);
        });
        return found.join();
    }

    /// The rows down to the cursor.
    List<String> screen() {
        synchronized (emulator) {
            int columns = emulator.getColumns();
            int[] cursor = new int[2];
            emulator.dump(new long[columns], 0, 0, 1, columns, cursor);
            int rows = cursor[1] + 1;
            long[] cells = new long[rows * columns];
            emulator.dump(cells, 0, 0, rows, columns, cursor);
            return IntStream.range(0, rows)
                    .mapToObj(row -> text(Arrays.copyOfRange(cells, row * columns, (row + 1) * columns))).toList();
        }
    }

    private static String text(long[] cells) {
        StringBuilder text = new StringBuilder(cells.length);
        for (long cell : cells) {
            text.appendCodePoint(ScreenTerminal.cellCodePoint(cell));
        }
        return text.toString().stripTrailing();
    }

    /// Cancels a command that still waits, discards a partial line with Ctrl-U, and leaves.
    @Override
    public void close() {
        if (!endsWithNextPrompt(screen())) {
            session.interrupt();
        }
        press("\025exit\r");
        try (terminal; session) {
            assertThat(loop).succeedsWithin(TIMEOUT);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
