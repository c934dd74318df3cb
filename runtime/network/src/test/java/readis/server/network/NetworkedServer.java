package readis.server.network;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import readis.protocol.Reply;
import readis.protocol.command.Command;
import readis.protocol.command.Directive;
import readis.protocol.command.Subsystem;
import readis.server.config.ServerSettings;
import readis.server.execution.TestServer;

/// A [TestServer] that listens on an [InMemoryNetwork], with the real connections and event loop.
///
/// Besides the data commands it has ECHO and QUIT, and BUG, whose handler throws.
final class NetworkedServer extends TestServer {

    static final String IP = "127.0.0.1";
    private static final int MOST_ROUNDS = 20_000;

    final InMemoryNetwork network = new InMemoryNetwork(this::passMillisecond);
    final InMemoryNetwork.Host host = network.host(IP);
    final ServerSettings settings = ServerSettings.defaults();
    final EventLoop loop = new EventLoop(host);
    final RecordingEncryption encryption = new RecordingEncryption();
    boolean isStopping;
    long backlogSize;
    final ClientConnections connections = new ClientConnections(loop, new ClientServices(clients, clientEviction, lifecycle,
            new ClientLimits(settings, clients, security::isOpen, security::isRequired, transactions::queuedBytes,
                    () -> backlogSize),
            this::handle, () -> isStopping, settings, clock, statistics));
    private final List<SocketClient> dialed = new ArrayList<>();

    NetworkedServer() {
        add(new Subsystem() {
            @Override
            public List<Directive<?>> directives() {
                return settings.directives();
            }
        });
        add(Command.named("echo").arity(2).runs((_, request) -> Reply.bulk(request.word(1))));
        add(Command.named("quit").runs((session, _) -> {
            session.closeAfterReply();
            return Reply.OK;
        }));
        add(Command.named("bug").runs((_, _) -> {
            throw new IllegalStateException("a bug in a command");
        }));
    }

    /// A server that listens on the default port.
    static NetworkedServer started() {
        NetworkedServer server = new NetworkedServer();
        server.listen();
        return server;
    }

    ListeningSockets listen() {
        try {
            return ListeningSockets.open(settings, Path.of("."), host, encryption, connections);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /// Connects from a loopback address that no other client has, so that the client has links of its own.
    SocketClient dial() {
        return dial("127.0.1." + dialed.size(), 6379);
    }

    SocketClient dial(String from, int port) {
        SocketClient client = new SocketClient(this, from, port);
        dialed.add(client);
        settle();
        return client;
    }

    /// One round of the event loop, in the order of `ServerLoop`.
    void round() {
        try {
            loop.await(0);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        loop.serveReady();
        resumeClients();
        connections.runKept();
        beforeSleep();
        connections.sendReplies();
    }

    /// Runs rounds, and lets the clients read and write, until nothing is left to do without time passing.
    ///
    /// @throws AssertionError if the server never goes to sleep
    void settle() {
        for (int rounds = 0; rounds < MOST_ROUNDS; rounds++) {
            round();
            if (!transfer() && !connections.hasWork() && host.poll(0).isEmpty()) {
                return;
            }
        }
        throw new AssertionError("the event loop spins");
    }

    /// Lets `millis` ms pass, then settles.
    void settleAfter(long millis) {
        advance(millis);
        settle();
    }

    private boolean transfer() {
        return dialed.stream().mapToLong(SocketClient::transfer).sum() > 0;
    }

    private void passMillisecond() {
        time.advance(Duration.ofMillis(1));
        transfer();
    }
}
