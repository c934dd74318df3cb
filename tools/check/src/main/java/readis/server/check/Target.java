package readis.server.check;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A started program, and the numbered clients that are connected to it.
///
/// There is no readiness probe: a client connects when it is first used. A server from the first stages accepts only one
/// connection, and a probe would use it up.
final class Target implements Closeable {

    static final String HOST = "127.0.0.1";
    static final InetAddress ADDRESS = InetAddress.ofLiteral(HOST);
    private static final int SIGNAL_BASE = 128;
    private static final int AFTER_SIGKILL = SIGNAL_BASE + 9;
    /// What [#exit] says after SIGKILL, which the kernel may send to any process when memory runs out.
    static final String KILLED = explain(AFTER_SIGKILL);
    /// What [#exit] says after SIGTERM.
    static final String TERMINATED = explain(SIGNAL_BASE + 15);

    private final Program program;
    private final Duration startTimeout;
    private final Duration laterTimeout;
    private final Map<Integer, Link> clients = new HashMap<>();
    private final long startNanos = System.nanoTime();
    private Optional<Duration> timeToListen = Optional.empty();
    private boolean wasKilledHere;
    private Optional<NoStart> noStart = Optional.empty();
    private final OtherPort watch;
    private Optional<Integer> otherPort = Optional.empty();

    Target(Program program, Duration timeout) {
        this(program, timeout, timeout);
    }

    /// @param laterTimeout for a connection after the first
    Target(Program program, Duration startTimeout, Duration laterTimeout) {
        this.program = program;
        this.startTimeout = startTimeout;
        this.laterTimeout = laterTimeout;
        watch = new OtherPort(program);
    }

    int port() {
        return program.port();
    }

    /// How long the program may take to accept or open a connection.
    Duration connectTimeout() {
        return hasListened() ? laterTimeout : startTimeout;
    }

    /// Whether to stop waiting for the first connection. The longer time is for a toolchain that is still at work.
    boolean waitsOnOtherPort() {
        otherPort = hasListened() ? Optional.empty() : watch.poll();
        return otherPort.isPresent() && System.nanoTime() - startNanos >= laterTimeout.toNanos();
    }

    /// Where the program has waited instead of on its [#port].
    Optional<Integer> otherPort() {
        return otherPort.filter(_ -> !hasListened());
    }

    Optional<String> commandLine() {
        return program.commandLine();
    }

    Link client(int number) throws IOException {
        if (!clients.containsKey(number)) {
            clients.put(number, new Link(connect()));
        }
        return clients.get(number);
    }

    private SocketChannel connect() throws IOException {
        Deadline deadline = Deadline.after(connectTimeout());
        do {
            Optional<SocketChannel> channel = tryConnect(deadline);
            if (channel.isPresent()) {
                return channel.get();
            }
        } while (isRunning() && deadline.allowsRetry() && !waitsOnOtherPort());
        throw new StageFailure(whyNotConnected(deadline));
    }

    private Optional<SocketChannel> tryConnect(Deadline deadline) throws IOException {
        SocketChannel channel = SocketChannel.open();
        try {
            channel.socket().connect(new InetSocketAddress(ADDRESS, port()), (int) deadline.millisLeft());
            timeToListen = timeToListen.or(() -> Optional.of(Duration.ofNanos(System.nanoTime() - startNanos)));
            return Optional.of(channel);
        } catch (IOException refused) {
            channel.close();
            return Optional.empty();
        }
    }

    /// Finds out whether the program listens, after a stage that has failed before any client connected.
    void probe() throws IOException {
        if (!hasListened() && isRunning()) {
            try (SocketChannel _ = tryConnect(Deadline.forSilence()).orElse(null)) {
                // The attempt has recorded the answer.
            }
        }
    }

    private String whyNotConnected(Deadline deadline) {
        String address = HOST + ":" + port();
        if (hasListened()) {
            return "The program no longer accepts connections on " + address + ".";
        }
        noStart = Optional.of(isRunning() ? NoStart.NOT_LISTENING : NoStart.ENDED);
        return "The program " + noStart.get().description() + " on " + address + switch (noStart.get()) {
            case ENDED -> ".";
            case NOT_LISTENING -> otherPort.map(port -> ".\n" + wrongPort(port)).orElse(" " + deadline.within() + ".\n"
                    + "It must listen on the port that follows --port, before it waits for anything else.\n"
                    + "If it just needs more time to start, raise --timeout.");
        };
    }

    static String wrongPort(int port) {
        return "It is idle and listens on port %s, but must use the port after --port. A script must pass on \"$@\"."
                .formatted(port);
    }

    boolean hasListened() {
        return timeToListen.isPresent();
    }

    /// From the start to the first connection.
    Optional<Duration> timeToListen() {
        return timeToListen;
    }

    /// Why a client could not connect, if the program had not listened by then.
    Optional<NoStart> noStart() {
        return noStart;
    }

    boolean isRunning() {
        return program.exitStatus().isEmpty();
    }

    /// How the program ended, if it has, and not because a step killed it.
    Optional<String> exit() {
        return program.exitStatus().stream().filter(status -> !wasKilledHere || status != AFTER_SIGKILL)
                .mapToObj(Target::explain).findFirst();
    }

    private static String explain(int status) {
        return "The program exited with status " + status + switch (status) {
            case 0 -> ". It must keep running, in the foreground.";
            // On macOS, `exec` of a missing file gives 126 too.
            case 126 -> ": the command is missing or not executable.";
            case 127 -> ": the command was not found.";
            default -> status > SIGNAL_BASE && status < SIGNAL_BASE + 32 ? " (signal " + (status - SIGNAL_BASE) + ")." : ".";
        };
    }

    void disconnect(int number) throws IOException {
        if (clients.containsKey(number)) {
            clients.remove(number).close();
        }
    }

    void disconnectAll() throws IOException {
        for (int number : List.copyOf(clients.keySet())) {
            disconnect(number);
        }
    }

    Runnable prepareKill() {
        return program.prepareKill();
    }

    void kill() throws IOException {
        wasKilledHere = true;
        program.close();
    }

    /// Kills first, so that the program's output does not end with complaints about closed connections.
    @Override
    public void close() throws IOException {
        kill();
        disconnectAll();
    }
}
