package readis.server.client;

import java.util.List;
import java.util.function.Supplier;
import readis.observability.Observability;
import readis.protocol.command.Session;
import readis.protocol.command.Subsystem;
import readis.pubsub.PubSub;
import readis.security.Security;
import readis.server.process.LoopClock;
import readis.transactions.Transactions;

/// Handles a client's connection, input, RESET and disconnection.
///
/// Owned by the command thread.
public final class ClientLifecycle {

    private final Clients clients;
    private final LoopClock clock;
    private final Security security;
    private final Transactions transactions;
    private final PubSub pubSub;
    private final Observability observability;
    private final ClientUnblocker unblocker;
    private final Supplier<List<Subsystem>> subsystems;
    private long lastSessionId;

    /// @param subsystems discard their state for a client that disconnects
    public ClientLifecycle(Clients clients, LoopClock clock, Security security, Transactions transactions,
            PubSub pubSub, Observability observability, ClientUnblocker unblocker, Supplier<List<Subsystem>> subsystems) {
        this.clients = clients;
        this.clock = clock;
        this.security = security;
        this.transactions = transactions;
        this.pubSub = pubSub;
        this.observability = observability;
        this.unblocker = unblocker;
        this.subsystems = subsystems;
    }

    /// A client has connected.
    public Client connect(ClientConnection connection) {
        clock.refresh();
        Session session = new Session(++lastSessionId, !security.isRequired());
        security.connected(session);
        Client client = new Client(session, connection, transactions, pubSub, observability, clock.millis());
        clients.add(client);
        return client;
    }

    /// Registers the established link to the master as a client with all permissions.
    public Client connectMaster(ClientConnection connection) {
        Session session = Session.forReplay(++lastSessionId);
        Client master = new Client(session, connection, transactions, pubSub, observability, clock.millis());
        master.state().servesAs(ClientType.MASTER);
        clients.add(master);
        return master;
    }

    /// The client has sent something.
    public void received(Client client) {
        clock.refresh();
        client.active(clock.millis());
    }

    /// The client has disconnected.
    public void disconnect(Client client) {
        clients.remove(client);
        unblocker.forget(client.session());
        reset(client.session());
    }

    /// Clears the client's state in all subsystems.
    public void reset(Session session) {
        subsystems.get().forEach(subsystem -> subsystem.forget(session));
    }
}
