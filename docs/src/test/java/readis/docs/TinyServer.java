package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import readis.server.WireClient;
import readis.server.nodes.FreePorts;

/// A running [TinyProgram].
final class TinyServer implements AutoCloseable {

    private final int port = FreePorts.next();
    private final Path log;
    private final ProcessBuilder builder;
    private Process process;

    /// @param folder its working directory, in which it keeps `tiny-data`
    TinyServer(TinyProgram program, Path folder, String... options) throws IOException {
        this(program, folder, List.of(), options);
    }

    TinyServer(TinyProgram program, Path folder, List<String> javaOptions, String... options) throws IOException {
        this(program.command(javaOptions), folder, options);
    }

    /// @param launcher the command that starts it, without the server's options
    TinyServer(List<String> launcher, Path folder, String... options) throws IOException {
        List<String> command = new ArrayList<>(launcher);
        command.addAll(List.of("--port", String.valueOf(port)));
        command.addAll(List.of(options));
        log = folder.resolve(port + ".log");
        builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true)
                .redirectOutput(log.toFile());
        start();
    }

    void start() throws IOException {
        process = builder.start();
        await(() -> output().contains("Listening") || !process.isAlive());
        assertThat(output()).contains("Listening");
    }

    int port() {
        return port;
    }

    WireClient connect() {
        return WireClient.to(port);
    }

    /// What it has printed since it was last started.
    String output() {
        return Repository.read(log);
    }

    /// Sends SIGKILL, as `kill -9` does.
    void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        kill();
    }
}
