package readis.server.nodes;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import readis.server.config.NodeSettings;
import readis.server.process.ParentProcess;
import readis.server.process.ServerCommandLine;

/// The process of one node. Its log is copied to standard output, prefixed with its port.
final class NodeProcess {

    private static final int EXIT_SECONDS = 5;

    private final NodeSettings settings;
    private final NodeConfigFile file;
    private final Process process;
    private final CompletableFuture<Boolean> started = new CompletableFuture<>();

    /// Starts the node with its configuration `file`, which was generated from `yaml`.
    NodeProcess(NodeConfigFile file, Path yaml) throws IOException {
        this.file = file;
        settings = file.node();
        // A cluster node saves its role in nodes.conf instead.
        String parent = settings.shard().isEmpty() ? ParentProcess.GROUP : ParentProcess.STAYS;
        List<String> command = new ArrayList<>(ServerCommandLine.reporting(parent));
        command.add(file.path().toString());
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put(ParentProcess.GROUP_FILE, yaml.toAbsolutePath().toString());
        process = builder.start();
        Thread.ofVirtual().name("log of " + settings.port()).start(this::showLog);
    }

    private void showLog() {
        try (BufferedReader log = process.inputReader(StandardCharsets.UTF_8)) {
            String line = log.readLine();
            while (line != null) {
                if (line.startsWith(ParentProcess.READY)) {
                    started.complete(true);
                } else {
                    System.out.printf("%5s | %s%n", settings.port(), line);
                }
                line = log.readLine();
            }
        } catch (IOException ended) {
            // The process has exited.
        }
        started.complete(false);
    }

    /// Waits until the node has loaded its data; false if it exits instead.
    boolean awaitReady() {
        return started.join();
    }

    /// Sends SIGTERM. `Process.destroy` would also close the pipe and cut off the log.
    void stop() {
        if (process.supportsNormalTermination()) {
            process.toHandle().destroy();
        } else {
            Thread.ofVirtual().start(this::sendShutdown);
        }
    }

    /// Windows has no SIGTERM, and killing the node would lose what it has not saved.
    private void sendShutdown() {
        try {
            if (awaitReady()) {
                NodeEndpoint.of(settings).ask("SHUTDOWN");
            }
        } catch (IOException failed) {
            // A node that exits closes the connection without a reply, so only waiting shows whether it has refused.
            if (process.onExit().completeOnTimeout(process, EXIT_SECONDS, TimeUnit.SECONDS).join().isAlive()) {
                System.out.printf("%5s | still runs (%s). Send it SHUTDOWN yourself%n", settings.port(),
                        failed.getMessage());
            }
        }
    }

    /// Throws if the node has exited, or exits within `moment` ms.
    void requireRunning(long moment) throws IOException, InterruptedException {
        if (process.waitFor(moment, TimeUnit.MILLISECONDS)) {
            throw new IOException("node %s has exited".formatted(settings.port()));
        }
    }

    /// Waits for the node to exit.
    ///
    /// @return its exit status
    int await() throws InterruptedException {
        int status = process.waitFor();
        System.out.printf("%5s | has exited%s%n", settings.port(), status == 0 ? "" : " with status " + status);
        if (!awaitReady()) {
            try {
                file.restore();
            } catch (IOException failed) {
                System.out.printf("%5s | cannot restore %s: %s%n", settings.port(), file.path(), failed.getMessage());
            }
        }
        return status;
    }
}
