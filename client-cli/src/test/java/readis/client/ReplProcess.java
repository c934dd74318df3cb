package readis.client;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jline.terminal.Size;
import org.jline.terminal.TerminalBuilder;
import org.jline.terminal.impl.AbstractPosixTerminal;
import org.jline.terminal.impl.jni.JniNativePty;
import readis.build.Await;

/// The real `readis cli` in a process of its own, on a pseudo-terminal. The test plays the terminal emulator.
final class ReplProcess implements AutoCloseable {

    /// The queries for the terminal's type and for the cursor's position.
    private static final Pattern QUERY = Pattern.compile("\\e\\[(c|6n)");

    private final AbstractPosixTerminal terminal;
    private final JniNativePty pty;
    private final OutputStream keyboard;
    private final ByteArrayOutputStream screen = new ByteArrayOutputStream();
    private final List<Process> started = new ArrayList<>();
    private int answered;

    ReplProcess() throws IOException {
        // Paused, so that JLine leaves both ends to us.
        terminal = (AbstractPosixTerminal) TerminalBuilder.builder().provider("jni").system(false).type("xterm")
                .streams(InputStream.nullInputStream(), OutputStream.nullOutputStream()).size(Size.of(100, 30))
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

    /// Starts the client with `TERM` set to `type`. If `isPiped`, its output reaches the screen through a pipe.
    Process start(int port, String type, boolean isPiped) throws IOException {
        File device = new File(pty.getName());
        ProcessBuilder builder = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED",
                "-cp", System.getProperty("java.class.path"), Main.class.getName(), "-p", Integer.toString(port));
        builder.environment().putAll(Map.of("TERM", type, "READIS_CLI_HISTFILE", ""));
        builder.environment().remove("REDISCLI_AUTH");
        builder.redirectInput(device).redirectError(device);
        started.addAll(ProcessBuilder.startPipeline(isPiped
                ? List.of(builder, new ProcessBuilder("cat").redirectOutput(device))
                : List.of(builder.redirectOutput(device))));
        return started.getFirst();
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

    /// The terminal driver's modes and the window's size.
    String settings() {
        return terminal.getAttributes() + " " + terminal.getSize();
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
