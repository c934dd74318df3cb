package readis.security;

import java.util.List;
import java.util.Set;
import readis.protocol.Bytes;
import readis.protocol.command.Session;

/// This module's view of the connected clients. The server implements it.
public interface ConnectedClients {

    List<Session> all();

    /// Closes a client's connection. If it is `caller`, whose command is running, it gets its reply first.
    void disconnect(Session session, Session caller);

    /// The client in one line, as CLIENT LIST shows it.
    Bytes describe(Session session);

    /// Whether the client is inside MULTI.
    boolean isInTransaction(Session session);

    /// The channels that the client has subscribed to by name, shard channels included.
    Set<Bytes> channels(Session session);

    /// The channel patterns that the client has subscribed to.
    Set<Bytes> channelPatterns(Session session);
}
