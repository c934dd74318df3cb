package readis.server.client;

import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import readis.protocol.Bytes;
import readis.protocol.command.Session;
import readis.pubsub.SubscribedChannels;
import readis.security.ConnectedClients;
import readis.transactions.Transactions;

/// The connected clients, as the module `security` sees them.
public record ClientUsers(Clients clients, Transactions transactions, InstantSource clock) implements ConnectedClients {

    @Override
    public List<Session> all() {
        return clients.all().stream().map(Client::session).toList();
    }

    @Override
    public void disconnect(Session session, Session caller) {
        clients.find(session.id()).ifPresent(client -> client.disconnect(caller));
    }

    @Override
    public Bytes describe(Session session) {
        return clients.find(session.id()).map(client -> client.describe(clock.millis(), client.connection().buffers()))
                .map(Bytes::ofLatin1).orElse(Bytes.EMPTY);
    }

    @Override
    public boolean isInTransaction(Session session) {
        return transactions.queued(session) >= 0;
    }

    @Override
    public Set<Bytes> channels(Session session) {
        return SubscribedChannels.of(session).names();
    }

    @Override
    public Set<Bytes> channelPatterns(Session session) {
        return SubscribedChannels.of(session).patterns();
    }
}
