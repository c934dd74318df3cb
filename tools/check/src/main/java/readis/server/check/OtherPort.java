package readis.server.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import readis.report.Folders;

/// Notices a program that waits for clients on a port of its own, as it does when `run.sh` does not pass on `--port`. A
/// compiler's daemon may listen too, so the program must also be idle. It finds nothing without Linux's `/proc`.
final class OtherPort {

    private static final Duration INTERVAL = Duration.ofSeconds(1);
    /// Per interval. An idle JVM or event loop still uses a little.
    private static final Duration IDLE_CPU_TIME = Duration.ofMillis(40);
    /// The columns of `/proc/net/tcp`, and the state of a listening socket.
    private static final int ADDRESS = 1;
    private static final int STATE = 3;
    private static final int INODE = 9;
    private static final String LISTEN = "0A";

    private final Program program;
    private Deadline nextSample = Deadline.after(INTERVAL);
    private Duration cpuTime = Duration.ZERO;
    private Optional<Integer> port = Optional.empty();

    OtherPort(Program program) {
        this.program = program;
    }

    /// The port, if the program was idle in the last interval. Call it often while waiting for the program.
    Optional<Integer> poll() {
        if (nextSample.isOver()) {
            List<ProcessHandle> processes = program.processes();
            Duration before = cpuTime;
            cpuTime = processes.stream().flatMap(process -> process.info().totalCpuDuration().stream())
                    .reduce(Duration.ZERO, Duration::plus);
            // The sum falls when a process ends.
            boolean isIdle = cpuTime.minus(before).abs().compareTo(IDLE_CPU_TIME) <= 0;
            Set<Integer> ports = isIdle ? listeningPorts(processes) : Set.of();
            port = ports.stream().findFirst().filter(_ -> !ports.contains(program.port()));
            nextSample = Deadline.after(INTERVAL);
        }
        return port;
    }

    private static Set<Integer> listeningPorts(List<ProcessHandle> processes) {
        Set<Integer> ports = new TreeSet<>();
        try {
            Set<String> openFiles = new HashSet<>();
            for (ProcessHandle process : processes) {
                for (Path descriptor : Folders.children(Path.of("/proc/" + process.pid() + "/fd"))) {
                    openFiles.add(Files.readSymbolicLink(descriptor).toString());
                }
            }
            for (Path table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
                Files.readAllLines(table).stream().map(line -> line.strip().split("\\s+"))
                        .filter(row -> row[STATE].equals(LISTEN) && openFiles.contains("socket:[" + row[INODE] + "]"))
                        .forEach(row -> ports.add(Integer.parseInt(row[ADDRESS].replaceFirst(".*:", ""), 16)));
            }
        } catch (IOException unavailable) {
            // The system has no /proc or no IPv6, or a process has just ended. The ports found so far are right.
        }
        return ports;
    }
}
