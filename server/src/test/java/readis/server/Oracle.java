package readis.server;

import static readis.build.Await.retry;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import readis.build.Processes;
import readis.build.RedisPrograms;
import readis.server.nodes.FreePorts;

/// A real redis-server, started for a test: the judge of what Redis does.
///
/// Starting one skips the test where [RedisPrograms] finds none.
public final class Oracle implements AutoCloseable {

    private final Process process;
    private final int port;

    private Oracle(Process process, int port) {
        this.process = process;
        this.port = port;
    }

    /// Starts a redis-server that keeps nothing, with these directives beside: `"--requirepass", "secret"`.
    public static Oracle start(String... directives) {
        return startProgram(binary(), directives);
    }

    /// The same with another server's executable.
    public static Oracle startProgram(String program, String... directives) {
        try {
            return launch(program, List.of(directives));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /// Starts a redis-server by that file, which names `port`.
    public static Oracle startFrom(Path file, int port) {
        try {
            Process process = new ProcessBuilder(binary(), file.toString()).redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
            Oracle oracle = new Oracle(process, port);
            oracle.awaitListening();
            return oracle;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /// Whether there is a redis-server of the version that Readis speaks; fails where one is required.
    public static boolean isThere() {
        return RedisPrograms.areInstalled();
    }

    private static String binary() {
        return RedisPrograms.path("redis-server");
    }

    private static Oracle launch(String program, List<String> directives) throws IOException {
        int port = FreePorts.next();
        Path directory = Files.createTempDirectory("oracle");
        directory.toFile().deleteOnExit();
        List<String> command = new ArrayList<>(List.of(program, "--port", String.valueOf(port), "--save", "",
                "--appendonly", "no", "--dir", directory.toString(), "--enable-debug-command", "yes"));
        command.addAll(directives);
        Process process = new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        Oracle oracle = new Oracle(process, port);
        oracle.awaitListening();
        return oracle;
    }

    /// What a redis-server says that ends at once.
    public static String startInVain(String... directives) {
        List<String> command = new ArrayList<>(List.of(binary()));
        command.addAll(List.of(directives));
        try {
            String output = Processes.run(new ProcessBuilder(command).redirectErrorStream(true)).output();
            return String.join("\n", output.lines().toList());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private void awaitListening() throws IOException {
        retry(ConnectException.class, () -> {
            if (!process.isAlive()) {
                throw new IllegalStateException("redis-server ended at once");
            }
            return new Socket(InetAddress.getLoopbackAddress(), port);
        }).close();
    }

    public int port() {
        return port;
    }

    /// A new connection to the real server.
    public WireClient connect() {
        return WireClient.to(port);
    }

    @Override
    public void close() {
        process.destroy();
        try {
            if (!process.waitFor(10, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
