package readis.server.replication;

import static org.mockito.Mockito.mock;
import static readis.server.execution.CommandOrigin.MASTER;

import java.io.UncheckedIOException;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import readis.persistence.Background;
import readis.persistence.LosingDisk;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Session;
import readis.replication.ReplicaExpirations;
import readis.replication.Replication;
import readis.server.client.ClientControl;
import readis.server.client.ClientState;
import readis.server.config.ServerSettings;
import readis.server.network.ClientConnections;
import readis.server.network.ClientLimits;
import readis.server.network.ClientServices;
import readis.server.network.Encryption;
import readis.server.network.EventLoop;
import readis.server.network.InMemoryNetwork;
import readis.server.network.ListeningSockets;
import readis.server.network.PeerNetwork;
import readis.server.persistence.PersistentServer;
import readis.server.persistence.ServerPersistence;

/// A [PersistentServer] with [ServerReplication] and real connections on an in-memory network, wired as in `Server`.
final class ReplicatingServer extends PersistentServer {

    final Replication replication;

    private final ServerSettings settings = ServerSettings.defaults();
    private final InMemoryNetwork.Host host;
    private final EventLoop loop;
    private final ClientConnections connections;

    /// Starts a server at `address`, port 6379, from the files of `machine`.
    ReplicatingServer(InMemoryNetwork network, String address, LosingDisk machine, String... configuration) {
        super(machine);
        host = network.host(address);
        loop = new EventLoop(host);
        Encryption noTls = mock();
        RandomGenerator ids = new SplittableRandom(random.nextLong() + address.hashCode());
        ServerReplication adapter = new ServerReplication(
                port -> new Replication(clock, clock::millis, settings::replicationPort, ids, ServerPersistence.NOTICES,
                        port, keyspace, files.replicationFiles().aof()),
                new MasterClient(lifecycle, pause, this::table, runner(MASTER), errors, writeErrors, clock),
                new ClientControl(clients, pause, unblocker), new PeerNetwork(loop, settings, noTls),
                files.replicationFiles(), clock, statistics, 1);
        replication = adapter.module();
        position = adapter::position;
        offset = replication::offset;
        add(replication);
        add(Command.named("ping").runs((_, _) -> Reply.simple("PONG")));
        wrapExpiry(policy -> new ReplicaExpirations(() -> replication, policy));
        timeOutWith(replication::timeoutReply);
        settings.bind().set(address);
        settings.protectedMode().set("no");
        configure("save", "repl-diskless-sync-delay 0");
        configure(configuration);

        ClientLimits limits = new ClientLimits(settings, clients, security::isOpen, security::isRequired,
                transactions::queuedBytes, replication.backlog()::size);
        connections = new ClientConnections(loop, new ClientServices(clients, clientEviction, lifecycle, limits,
                this::handle, () -> false, settings, clock, statistics));
        unchecked(() -> ListeningSockets.open(settings, files.path(), host, noTls, connections));
        files.start(replication.condition().startsAsReplica(), adapter::begin);
        round();
    }

    private static void unchecked(Background.Work work) {
        Background.failureOf(work).ifPresent(failure -> {
            throw new UncheckedIOException(failure);
        });
    }

    @Override
    protected Reply execute(Session session, Request request) {
        Reply reply = super.execute(session, request);
        ClientState.of(session).ranUpTo(replication.offset());
        return reply;
    }

    void serveSockets() {
        unchecked(() -> loop.await(0));
        loop.serveReady();
    }

    @Override
    public void round() {
        serveSockets();
        connections.runKept();
        super.round();
        replication.flush();
        connections.sendReplies();
    }

    /// Closes all sockets, as the end of the process does.
    void kill() {
        host.close();
    }
}
