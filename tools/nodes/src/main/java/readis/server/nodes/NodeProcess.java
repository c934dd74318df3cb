package readis.server.nodes;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import readis.server.config.ConfigurationLine;
import readis.server.config.NodeSettings;
import readis.server.process.ServerCommandLine;

/// One of several servers: a process of its own, with a folder of its own. What it logs is shown behind its port.
final class NodeProcess {

    private final NodeSettings settings;
    private final Process process;

    /// Starts it.
    ///
    /// @param masterPort of the node that replicas follow when they start for the first time
    NodeProcess(NodeSettings settings, int masterPort) throws IOException {
        this.settings = settings;
        Path folder = Path.of(settings.value("dir").orElse("."), String.valueOf(settings.port())).toAbsolutePath()
                .normalize();
        Files.createDirectories(folder);
        Path file = folder.resolve("redis.conf");
        if (!Files.exists(file)) {
            boolean follows = settings.isReplica() && settings.shard().isEmpty();
            Files.writeString(file, follows ? "replicaof 127.0.0.1 " + masterPort + "\n" : "");
        }
        process = new ProcessBuilder(command(settings, folder, file)).redirectErrorStream(true).start();
        Thread.ofVirtual().name("log of " + settings.port()).start(this::showLog);
    }

    /// Its own file says whose replica it is, since a failover may have changed that. Everything else comes from the file
    /// that describes all of them.
    private static List<String> command(NodeSettings settings, Path folder, Path file) {
        List<String> command = new ArrayList<>(ServerCommandLine.readis());
        command.add(file.toString());
        for (ConfigurationLine line : settings.lines()) {
            if (!line.name().equalsIgnoreCase("dir")) {
                command.add("--" + line.name());
                command.addAll(line.values());
            }
        }
        Optional<String> password = settings.value("requirepass").filter(_ -> settings.value("masterauth").isEmpty());
        password.ifPresent(word -> command.addAll(List.of("--masterauth", word)));
        if (!settings.shard().isEmpty()) {
            command.addAll(List.of("--cluster-enabled", "yes"));
        }
        command.addAll(List.of("--dir", folder.toString()));
        return command;
    }

    private void showLog() {
        try (BufferedReader log = process.inputReader(StandardCharsets.UTF_8)) {
            String line = log.readLine();
            while (line != null) {
                System.out.printf("%5d | %s%n", settings.port(), line);
                line = log.readLine();
            }
        } catch (IOException ended) {
            // and with it its log
        }
    }

    /// Asks it to end, as SIGTERM does. Its log is still shown, which `Process.destroy` would cut off.
    void stop() {
        process.toHandle().destroy();
    }

    /// Makes sure that it has not ended, nor does so within `moment` ms.
    void requireRunning(long moment) throws IOException, InterruptedException {
        if (process.waitFor(moment, TimeUnit.MILLISECONDS)) {
            throw new IOException("node %d has ended".formatted(settings.port()));
        }
    }

    /// Waits until it has ended.
    ///
    /// @return its exit status
    int await() throws InterruptedException {
        int status = process.waitFor();
        System.out.printf("%5d | has ended%s%n", settings.port(), status == 0 ? "" : " with status " + status);
        return status;
    }
}
