package readis.judge;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import readis.protocol.OperatingSystem;

/// `../grade 16b --serve`: three processes on the student's protocol. One that is killed starts again a little later.
public final class LocalCluster {

    static final int SIZE = 3;
    /// The exit status of a node that has failed. It must not be 1, which `taskkill /f` gives on Windows.
    static final int FAILED = 2;

    private static final Duration RESTART_DELAY = Duration.ofSeconds(10);
    /// The exit status of a process that a signal has ended is above this.
    private static final int SIGNALLED = 128;

    private final Lab lab;
    private final int firstPort;
    private final Path folder;
    private final CompletableFuture<String> failure = new CompletableFuture<>();

    private LocalCluster(Lab lab, int firstPort, Path folder) {
        this.lab = lab;
        this.firstPort = firstPort;
        this.folder = folder;
    }

    /// Takes the first of three consecutive ports, and the folder for the nodes' files.
    public static void main(String[] arguments) throws IOException {
        serve(Lab.CONSENSUS, arguments);
    }

    static void serve(Lab lab, String[] arguments) throws IOException {
        ProcessHandle.current().parent().ifPresent(grader -> Thread.startVirtualThread(() -> {
            grader.onExit().join();
            System.exit(0);
        }));
        System.err.println(new LocalCluster(lab, Integer.parseInt(arguments[0]), Path.of(arguments[1])).run());
        System.exit(1);
    }

    /// Returns only if the cluster cannot go on, with the reason.
    private String run() throws IOException {
        for (int port = firstPort; port < firstPort + SIZE; port++) {
            try {
                new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
            } catch (IOException | IllegalArgumentException refused) {
                return "Cannot listen on port %s (%s). Choose the first of three free ports with --serve=PORT."
                        .formatted(port, refused.getMessage());
            }
        }
        Files.createDirectories(folder);
        System.out.println("Try: redis-cli -c -p " + firstPort + " SET k v");
        System.out.println("The nodes' files are in " + folder + ". Delete it to start empty.");
        for (int id = 0; id < SIZE; id++) {
            int node = id;
            Thread.startVirtualThread(() -> supervise(node));
        }
        return failure.join();
    }

    /// The node's standard input stays a pipe from this process, and the node exits when that closes.
    private void supervise(int id) {
        String name = Node.name(id);
        ProcessBuilder builder = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path"), NodeProcess.class.getName(),
                String.valueOf(id), String.valueOf(firstPort), folder.resolve(name).toString(), lab.name())
                .redirectOutput(ProcessBuilder.Redirect.INHERIT).redirectError(ProcessBuilder.Redirect.INHERIT);
        try {
            while (true) {
                Process process = builder.start();
                System.out.printf("%s: port %s, process %s%n", name, firstPort + id, process.pid());
                if (!wasKilled(process.waitFor())) {
                    failure.complete(name + " has failed; see above. Stopping the cluster.");
                    return;
                }
                System.out.printf("%s: killed; it restarts in %s s%n", name, RESTART_DELAY.toSeconds());
                Thread.sleep(RESTART_DELAY);
            }
        } catch (IOException | InterruptedException failed) {
            failure.complete("Cannot run " + name + ": " + failed);
        }
    }

    /// On Windows, the program that kills a process chooses its exit status.
    private static boolean wasKilled(int status) {
        return OperatingSystem.IS_WINDOWS ? status != FAILED : status > SIGNALLED;
    }
}
