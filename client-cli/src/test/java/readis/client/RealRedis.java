package readis.client;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import readis.build.Processes;
import readis.build.RedisPrograms;
import readis.server.nodes.FreePorts;

/// The oracle: a real redis-server of the test's own, and the real redis-cli.
final class RealRedis implements AutoCloseable {

    /// What a program said.
    record Outcome(String out, String err, int status) {
    }

    /// A server may be shared by all tests of a class, so it gets longer than a command.
    private static final Duration SERVER_LIMIT = Duration.ofMinutes(30);

    private final Process process;
    private final int port;

    private RealRedis(Process process, int port) {
        this.process = process;
        this.port = port;
    }

    /// Starts a server on a free port and waits until it takes connections.
    static RealRedis start() throws IOException {
        String program = RedisPrograms.path("redis-server");
        int port = FreePorts.next();
        Path folder = Files.createTempDirectory("readis-oracle");
        Process process = Processes.start(SERVER_LIMIT, new ProcessBuilder(program, "--port", Integer.toString(port),
                "--save", "", "--dir", folder.toString(), "--enable-debug-command", "yes", "--bind", "127.0.0.1")
                .redirectErrorStream(true));
        var log = process.inputReader();
        for (String line = log.readLine(); line != null; line = log.readLine()) {
            if (line.contains("Ready to accept connections")) {
                return new RealRedis(process, port);
            }
        }
        throw new IOException(program + " did not start");
    }

    int port() {
        return port;
    }

    /// What redis-cli says when called with `words` and given `input`.
    static Outcome redisCli(String input, String... words) throws IOException, InterruptedException {
        return redisCli(Map.of(), input, List.of(words));
    }

    static Outcome redisCli(Map<String, String> environment, String input, List<String> words)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(RedisPrograms.path("redis-cli")));
        command.addAll(words);
        Path errors = Files.createTempFile("redis-cli", ".err");
        Path inputFile = Files.createTempFile("redis-cli", ".in");
        try {
            Files.writeString(inputFile, input, StandardCharsets.ISO_8859_1);
            ProcessBuilder builder = new ProcessBuilder(command).redirectInput(inputFile.toFile());
            builder.environment().remove("REDISCLI_AUTH");
            builder.environment().putAll(environment);
            Process cli = Processes.start(builder.redirectError(errors.toFile()));
            String out = new String(cli.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
            int status = cli.waitFor();
            return new Outcome(out, Files.readString(errors), status);
        } finally {
            Files.delete(errors);
            Files.delete(inputFile);
        }
    }

    @Override
    public void close() {
        process.destroy();
    }
}
