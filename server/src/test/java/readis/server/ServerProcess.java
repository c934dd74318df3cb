package readis.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import readis.build.Await;
import readis.build.RedisPrograms;
import readis.protocol.Reply;
import readis.server.nodes.FreePorts;

/// A server in a process of its own, which can be killed at any moment and started again on the same port and files.
public final class ServerProcess implements AutoCloseable {

    /// Which program it is.
    public enum Kind { READIS, REDIS }

    private static final String CLASS_PATH = System.getProperty("java.class.path");

    private final Path directory;
    private final int port = FreePorts.next();
    private final List<String> command;
    private Process process;

    public ServerProcess(Kind kind, Path parent, String... directives) {
        this(kind, List.of(), parent, directives);
    }

    public ServerProcess(Kind kind, List<String> jvmOptions, Path parent, String... directives) {
        try {
            directory = Files.createTempDirectory(parent, kind.name());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        command = new ArrayList<>(program(kind));
        if (kind == Kind.READIS) {
            // After the default options, because the last -Xmx wins.
            command.addAll(command.indexOf("-cp"), jvmOptions);
        }
        command.addAll(List.of("--port", String.valueOf(port), "--dir", directory.toString(), "--save", "",
                "--enable-debug-command", "yes", "--repl-diskless-sync-delay", "0"));
        command.addAll(List.of(directives));
        start();
    }

    private static List<String> program(Kind kind) {
        return kind == Kind.REDIS ? List.of(RedisPrograms.path("redis-server"))
                : List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx256m",
                        "-XX:TieredStopAtLevel=1", "-cp", CLASS_PATH, "readis.server.Main", "server");
    }

    /// Starts it again, by the same command.
    public void start() {
        start(command);
    }

    /// Restarts it with a file size limit in KB, which simulates a full disk without privileges.
    public void startWithFilesUpTo(long kilobytes) {
        List<String> limited = new ArrayList<>(List.of("bash", "-c", "ulimit -f " + kilobytes + "; exec \"$@\"", "bash"));
        limited.addAll(command);
        start(limited);
    }

    private void start(List<String> command) {
        try {
            process = new ProcessBuilder(command).redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(logFile().toFile())).start();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        await("it answers", () -> isListening() && !(call("PING") instanceof Reply.Error));
    }

    private Path logFile() {
        return directory.resolve("server.log");
    }

    public String log() {
        try {
            return Files.readString(logFile());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private boolean isListening() {
        if (!process.isAlive()) {
            throw new AssertionError("the server has ended:\n" + log());
        }
        try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    /// Like `kill -9`.
    public void kill() {
        process.destroyForcibly().onExit().join();
    }

    public int port() {
        return port;
    }

    public Reply call(String line) {
        try (WireClient client = WireClient.to(port)) {
            return client.call(line);
        }
    }

    /// Waits until both have the same data.
    public void awaitEqual(ServerProcess other) {
        await("both have the same data", () -> {
            Reply digest = call("DEBUG DIGEST");
            return !(digest instanceof Reply.Error) && digest.equals(other.call("DEBUG DIGEST"));
        });
    }

    public void awaitLink() {
        await("the link is up", () -> call("INFO replication").toString().contains("master_link_status:up"));
    }

    public void await(String what, BooleanSupplier condition) {
        Await.await(() -> what + ":\n" + log(), condition::getAsBoolean);
    }

    @Override
    public void close() {
        kill();
    }
}
