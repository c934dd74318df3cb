package readis.client;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jline.terminal.Attributes;
import org.jline.terminal.Size;
import org.jline.terminal.TerminalBuilder;
import org.jline.terminal.impl.AbstractPosixTerminal;
import org.jline.terminal.impl.jni.JniNativePty;
import org.jline.utils.ScreenTerminal;
import readis.build.Await;

/// The real `readis cli` in a process of its own, on a pseudo-terminal. The test plays the terminal emulator.
final class ReplProcess implements AutoCloseable {

    /// The queries for the terminal's type and for the cursor's position.
    private static final Pattern QUERY = Pattern.compile("\\e\\[(c|6n)");
    private static final int COLUMNS = 400;
    private static final int ROWS = 30;

    private final AbstractPosixTerminal terminal;
    private final JniNativePty pty;
    private final OutputStream keyboard;
    private final ByteArrayOutputStream screen = new ByteArrayOutputStream();
    private final List<Process> started = new ArrayList<>();
    private int answered;

    ReplProcess() throws IOException {
        // Paused, so that JLine leaves both ends to us.
        terminal = (AbstractPosixTerminal) TerminalBuilder.builder().provider("jni").system(false).type("xterm")
                .streams(InputStream.nullInputStream(), OutputStream.nullOutputStream()).size(Size.of(COLUMNS, ROWS))
                .graphemeCluster(false).paused(true).build();
        pty = (JniNativePty) terminal.getPty();
        keyboard = pty.getMasterOutput();
        Thread.ofPlatform().daemon().start(() -> copy(pty.getMasterInput()));
    }

    private void copy(InputStream output) {
        try {
            byte[] bytes = new byte[4096];
            for (int count = output.read(bytes); count > 0; count = output.read(bytes)) {
                screen.write(bytes, 0, count);
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    /// Starts the client with `TERM` set to `type`.
    Process start(int port, String type) throws IOException {
        started.add(client(port, type).redirectOutput(device()).start());
        return started.getFirst();
    }

    /// Starts the client with its output in a pipe that the test reads.
    Process startPiped(int port) throws IOException {
        started.add(client(port, "xterm").start());
        return started.getFirst();
    }

    private ProcessBuilder client(int port, String type) {
        ProcessBuilder builder = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED",
                "-cp", System.getProperty("java.class.path"), Main.class.getName(), "-p", Integer.toString(port));
        builder.environment().putAll(Map.of("TERM", type, "READIS_CLI_HISTFILE", ""));
        builder.environment().remove("REDISCLI_AUTH");
        return builder.redirectInput(device()).redirectError(device());
    }

    private File device() {
        return new File(pty.getName());
    }

    void type(String keys) throws IOException {
        keyboard.write(keys.getBytes(StandardCharsets.UTF_8));
    }

    /// Answers the queries that the client has sent since the last call.
    void answerQueries() throws IOException {
        for (String query : QUERY.matcher(screen()).results().skip(answered).map(found -> found.group(1)).toList()) {
            type(query.equals("c") ? "\033[?62;22c" : "\033[1;1R");
            answered++;
        }
    }

    String screen() {
        return screen.toString(StandardCharsets.UTF_8);
    }

    /// What a terminal emulator shows in the cursor's row, after all output so far.
    String currentRow() {
        ScreenTerminal emulator = new ScreenTerminal(COLUMNS, ROWS);
        emulator.write(screen());
        long[] cells = new long[COLUMNS * ROWS];
        int[] cursor = new int[2];
        emulator.dump(cells, cursor);
        int rowStart = cursor[1] * COLUMNS;
        // The second cell of a wide character is 0.
        int[] characters = Arrays.stream(cells, rowStart, rowStart + COLUMNS).mapToInt(ScreenTerminal::cellCodePoint)
                .filter(character -> character != 0).toArray();
        return new String(characters, 0, characters.length).stripTrailing();
    }

    /// The terminal driver's modes and the window's size.
    String settings() {
        Attributes modes = terminal.getAttributes();
        // The kernel of macOS sets this flag when line editing is turned on again.
        modes.setLocalFlag(Attributes.LocalFlag.PENDIN, false);
        return modes + " " + terminal.getSize();
    }

    void await(String what, Callable<Boolean> condition) {
        Await.await(() -> what + ", on this screen: " + screen().replace("\033", "\\e"), condition);
    }

    void awaitText(String text) {
        await(text + " shows", () -> screen().contains(text));
    }

    @Override
    public void close() throws IOException {
        started.forEach(process -> process.destroyForcibly().onExit().join());
        terminal.close();
    }
}
