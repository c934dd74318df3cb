package readis.observability;

import readis.protocol.Bytes;
import readis.protocol.command.Session;

/// How the slow log and MONITOR identify a client.
public interface ClientNames {

    /// Whether the client only polls the server's state, as the admin console does. The slow log ignores it.
    default boolean isObserver(Session session) {
        return false;
    }

    /// Its address: `127.0.0.1:50000`, or `/path:0` on a unix socket.
    String address(Session session);

    boolean isUnixSocket(Session session);

    /// The name that CLIENT SETNAME gave it; empty without one.
    Bytes name(Session session);
}
