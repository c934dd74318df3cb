package readis.server.nodes;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// A server in a child process.
///
/// @param log the file that receives its output
public record LocalServer(String name, Process process, int port, Path log) implements AutoCloseable {

    private static final long KILOBYTE = 1024;
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int PROBE_MILLIS = 5000;
    private static final String LOG = "log";

    /// Starts a server on a free port, and waits until clients can connect.
    ///
    /// @param command the program, with its first arguments
    /// @param folder for its files
    /// @param settings additional arguments
    public static LocalServer start(String name, List<String> command, Path folder, List<String> settings)
            throws IOException {
        return start(name, command, FreePorts.next(), folder, settings);
    }

    /// Starts a server on `port`, and waits until clients can connect.
    public static LocalServer start(String name, List<String> command, int port, Path folder, List<String> settings)
            throws IOException {
        LocalServer server = launch(name, command, port, folder, settings);
        server.awaitListening();
        return server;
    }

    /// Starts a server without waiting.
    static LocalServer launch(String name, List<String> command, int port, Path folder, List<String> settings)
            throws IOException {
        Path log = folder.resolve(LOG);
        List<String> whole = new ArrayList<>(command);
        whole.addAll(List.of("--port", String.valueOf(port), "--dir", folder.toString()));
        whole.addAll(settings);
        Process process = new ProcessBuilder(whole).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        return new LocalServer(name, process, port, log);
    }

    /// Checks that `port` can be bound, and that nothing accepts connections on it. Binding alone does not show that: macOS
    /// and the BSDs let 127.0.0.1 be bound beside a listener on all addresses, such as AirPlay's on port 7000.
    ///
    /// @throws IOException when something listens on it already
    public static void requireFree(int port) throws IOException {
        try {
            new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
            requireNoListener(port);
        } catch (IOException taken) {
            throw new IOException("port %s is taken by another program".formatted(port), taken);
        } catch (IllegalArgumentException outOfRange) {
            throw new IOException("port %s is out of range".formatted(port), outOfRange);
        }
    }

    /// A timeout is a failure too: it means a listener with a full backlog.
    static void requireNoListener(int port) throws IOException {
        try (Socket probe = new Socket()) {
            probe.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), PROBE_MILLIS);
        } catch (SocketException refused) {
            return;
        }
        throw new IOException("a connection was accepted");
    }

    private void awaitListening() throws IOException {
        while (true) {
            try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
                return;
            } catch (ConnectException notYet) {
                if (!process.isAlive()) {
                    throw new IOException(
                            name + " exited before accepting connections, with status " + process.exitValue(), notYet);
                }
                LockSupport.parkNanos(POLL_NANOS);
            }
        }
    }

    /// The resident set size, as reported by `ps`.
    public long residentBytes() throws IOException {
        Process ps = new ProcessBuilder("ps", "-o", "rss=", "-p", String.valueOf(process.pid())).start();
        try (BufferedReader output = ps.inputReader()) {
            return Long.parseLong(output.readLine().strip()) * KILOBYTE;
        }
    }

    /// Waits for the exit even if this thread is interrupted, because the caller may delete the server's folder next.
    @Override
    public void close() {
        process.destroy();
        process.onExit().completeOnTimeout(process, 10, TimeUnit.SECONDS).join().destroyForcibly();
    }
}
