package readis.server.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import readis.persistence.Disk;
import readis.persistence.LosingDisk;
import readis.persistence.UnrecoverableException;
import readis.protocol.Bytes;
import readis.seed.Seed;
import readis.server.HeapFailure;
import readis.server.InMemoryServer;
import readis.server.InMemoryServers;
import readis.server.Machine;
import readis.server.process.ServerMode;

/// Servers 0, 1 and 2 in memory, in one folder or in a folder each. Server 3 is always in a folder of its own.
final class FolderServers {

    static final int ELSEWHERE = 3;
    static final Path SNAPSHOT = LosingDisk.root().resolve("dump.rdb");

    private static final int FIRST_PORT = 7000;
    private static final Pattern FILE_COMMAND = Pattern.compile("(mv|cp) [^']*'([^']*)' [^']*'([^']*)'");
    private static final Pattern OPTION = Pattern.compile("--(\\w+ (no one|[^\\s,]+))");
    /// A PING, or a GETACK at shutdown, moves the replication offset. Timing would then decide whether a resync is partial.
    private static final List<String> COMMON_SETTINGS = List.of("appendfsync always", "repl-ping-replica-period 3600",
            "repl-timeout 7200", "shutdown-timeout 0");
    private static final Duration TICK = Duration.ofMillis(100);
    private static final int MAX_TICKS = 100;

    private final InMemoryServers world = new InMemoryServers(Seed.random().nextLong());
    private final Map<Integer, SharedDisk> folders = new HashMap<>();
    private final Map<Integer, InMemoryServer> running = new HashMap<>();
    private final boolean isShared;
    private BiConsumer<Integer, Path> installed = (_, _) -> { };

    FolderServers(boolean isShared) {
        this.isShared = isShared;
        world.network().tap(_ -> { });
    }

    static String address(int server) {
        return "10.0.0.%s %s".formatted(server + 1, FIRST_PORT + server);
    }

    SharedDisk folder(int server) {
        return folders.computeIfAbsent(isShared && server != ELSEWHERE ? 0 : server, _ -> new SharedDisk());
    }

    void onInstalled(BiConsumer<Integer, Path> listener) {
        installed = listener;
    }

    /// Returns the refusal, after checking that it has changed no file.
    Optional<String> tryToStart(int server, List<String> settings) {
        SharedDisk folder = folder(server);
        Map<Path, Bytes> before = folder.files().contents();
        List<String> lines = new ArrayList<>(COMMON_SETTINGS);
        lines.add("port " + (FIRST_PORT + server));
        lines.addAll(settings);
        try {
            world.start(ServerMode.STANDALONE, "10.0.0." + (server + 1), folder.files(), lines, new Machine() {
                @Override
                public void starting(InMemoryServer started) {
                    running.put(server, started);
                }

                @Override
                public Disk mount(LosingDisk files) {
                    return folder.mount(server, file -> installed.accept(server, file));
                }
            });
            world.runFor(Duration.ofMillis(1)); // Its first round loads the files.
            return Optional.empty();
        } catch (UnrecoverableException refused) {
            crash(server);
            assertThat(folder.files().contents()).as("the files after a refusal").isEqualTo(before);
            return Optional.of(refused.getMessage());
        }
    }

    void start(int server, String... settings) {
        assertThat(tryToStart(server, List.of(settings))).as("the refusal of server %s", server).isEmpty();
    }

    /// Starts a server, and follows the first advice of each refusal. Returns the settings with which it has started.
    List<String> startAsAdvised(int server, List<String> settings) {
        List<String> advised = new ArrayList<>(settings);
        for (int attempt = 0; attempt < 3; attempt++) {
            Optional<String> refusal = tryToStart(server, advised);
            if (refusal.isEmpty()) {
                return advised;
            }
            String advice = refusal.get().replaceFirst("(?s)To continue without.*", "");
            runFileCommands(server, advice);
            advised.addAll(options(advice));
        }
        throw new AssertionError("The advice does not start server %s: %s".formatted(server, advised));
    }

    /// The options in `advice`, as lines of a configuration.
    static List<String> options(String advice) {
        return OPTION.matcher(advice).results().map(option -> option.group(1)).toList();
    }

    /// Runs each `mv` and `cp` in `advice`, on a file or a folder.
    void runFileCommands(int server, String advice) {
        LosingDisk files = folder(server).files();
        for (Matcher command = FILE_COMMAND.matcher(advice); command.find();) {
            Path from = Path.of(command.group(2));
            Path to = Path.of(command.group(3));
            assertThat(List.of(files.exists(from), files.exists(to))).as(command.group()).containsExactly(true, false);
            for (Map.Entry<Path, Bytes> file : files.contents().entrySet()) {
                if (file.getKey().startsWith(from)) {
                    files.put(to.resolve(from.relativize(file.getKey())), file.getValue().toArray());
                    if (command.group(1).equals("mv")) {
                        files.delete(file.getKey());
                    }
                }
            }
        }
    }

    boolean isRunning(int server) {
        return running.containsKey(server);
    }

    boolean isLinked(int server) {
        return "up".equals(replication(server).get("master_link_status"));
    }

    boolean isMaster(int server) {
        return replication(server).get("role").equals("master");
    }

    private Map<String, String> replication(int server) {
        return running.get(server).inspector().replication();
    }

    /// Sends each command, and returns the last reply.
    String call(int server, String... commands) {
        String reply = "";
        for (String command : commands) {
            reply = running.get(server).call(command).toString();
        }
        return reply;
    }

    Set<String> keys(int server) {
        return running.get(server).inspector().keys(_ -> true).keySet();
    }

    String snapshotName(int server) {
        return running.get(server).inspector().setting("dbfilename");
    }

    boolean hasSnapshot(int server) {
        return folder(server).files().exists(SNAPSHOT.resolveSibling(snapshotName(server)));
    }

    void stop(int server) {
        running.get(server).send("SHUTDOWN");
        world.runUntil(running.get(server)::isDown);
        crash(server);
    }

    void crash(int server) {
        running.remove(server).kill();
        folder(server).exited(server);
    }

    /// Ends the server by a `write` that runs out of heap halfway.
    void exitDuring(int server, String write) {
        HeapFailure.during(running.get(server), write);
        crash(server);
    }

    /// A snapshot contains the second in which it was saved. The clock is virtual.
    void passASecond() {
        world.runFor(Duration.ofSeconds(1));
    }

    /// Runs until no link has been about to change for three ticks, which is long enough for a scheduled save.
    void settle() {
        int quietTicks = 0;
        for (int tick = 0; quietTicks < 3; tick++) {
            assertThat(tick).as("the ticks until the links settle").isLessThan(MAX_TICKS);
            world.runFor(TICK);
            quietTicks = running.keySet().stream().anyMatch(this::isChanging) ? 0 : quietTicks + 1;
        }
    }

    /// Whether the server is in a FAILOVER, or has yet to connect to a master that can serve it.
    private boolean isChanging(int server) {
        if (!replication(server).get("master_failover_state").equals("no-failover")) {
            return true;
        }
        if (isMaster(server) || isLinked(server)) {
            return false;
        }
        int master = Integer.parseInt(replication(server).get("master_port")) - FIRST_PORT;
        return isRunning(master) && (isMaster(master) || isLinked(master));
    }

    /// Long enough for a write to reach the replicas that are connected.
    void replicate() {
        world.runFor(Duration.ofMillis(20));
    }
}
