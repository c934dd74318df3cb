package readis.server.network;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import readis.protocol.Reply;
import readis.protocol.RequestLimits;
import readis.protocol.command.Session;
import readis.server.client.Client;
import readis.server.client.ClientType;
import readis.server.client.Clients;
import readis.server.client.OutputBufferLimits;
import readis.server.config.ServerSettings;

/// Decides which clients may connect and limits their request and reply buffers (Redis: `acceptCommonHandler`,
/// `clientAcceptHandler`).
///
/// A server without a password is open to every host that can reach it, so in *protected mode* it accepts only local
/// connections.
public final class ClientLimits {

    private static final int LONGEST_ARRAY = Integer.MAX_VALUE - 8;
    private static final Reply TOO_MANY = Reply.error("ERR max number of clients reached");
    private static final Reply DENIED = Reply.error("DENIED Redis is running in protected mode because protected mode "
            + "is enabled and no password is set for the default user. In this mode connections are only accepted from "
            + "the loopback interface. If you want to connect from external computers to Redis you may adopt one of "
            + "the following solutions: 1) Just disable protected mode sending the command 'CONFIG SET protected-mode "
            + "no' from the loopback interface by connecting to Redis from the same host the server is running, "
            + "however MAKE SURE Redis is not publicly accessible from internet if you do so. Use CONFIG REWRITE to "
            + "make this change permanent. 2) Alternatively you can just disable the protected mode by editing the "
            + "Redis configuration file, and setting the protected mode option to 'no', and then restarting the "
            + "server. 3) If you started the server manually just for testing, restart it with the '--protected-mode "
            + "no' option. 4) Setup a an authentication password for the default user. NOTE: You only need to do one "
            + "of the above things in order for the server to start accepting connections from the outside.");

    private final ServerSettings settings;
    private final Clients clients;
    private final BooleanSupplier isOpen;
    private final BooleanSupplier passwordRequired;
    private final ToLongFunction<Session> queuedBytes;
    private final LongSupplier backlogSize;
    private RequestLimits requestLimits = RequestLimits.DEFAULT;

    /// @param isOpen whether the default user has no password
    /// @param passwordRequired whether clients must authenticate
    /// @param queuedBytes the size of the requests that a client has queued for EXEC
    /// @param backlogSize the size of the replication backlog
    public ClientLimits(ServerSettings settings, Clients clients, BooleanSupplier isOpen,
            BooleanSupplier passwordRequired, ToLongFunction<Session> queuedBytes, LongSupplier backlogSize) {
        this.settings = settings;
        this.clients = clients;
        this.isOpen = isOpen;
        this.passwordRequired = passwordRequired;
        this.queuedBytes = queuedBytes;
        this.backlogSize = backlogSize;
    }

    /// Returns the error for a client from `address` that must be rejected.
    public Optional<Reply> refusal(SocketAddress address) {
        if (clients.count() >= settings.maxClients().value()) {
            return Optional.of(TOO_MANY);
        }
        boolean remote = address instanceof InetSocketAddress inet && !inet.getAddress().isLoopbackAddress();
        boolean refused = remote && settings.protectedMode().value() && isOpen.getAsBoolean();
        return refused ? Optional.of(DENIED) : Optional.empty();
    }

    /// The limits for this client's next request. Commands queued for EXEC count too, or a transaction could grow without
    /// bound.
    RequestLimits requests(Session session) {
        long bulkLength = Math.min(settings.bulkLength().value(), LONGEST_ARRAY);
        long requestLength = settings.requestLength().value() - queuedBytes(session);
        if (requestLimits.bulkLength() != bulkLength || requestLimits.requestLength() != requestLength) {
            requestLimits = new RequestLimits(true, bulkLength, requestLength);
        }
        boolean known = session.isAuthenticated() || !passwordRequired.getAsBoolean();
        return known ? requestLimits : requestLimits.forStrangers();
    }

    /// How many bytes of requests the client has queued for EXEC.
    long queuedBytes(Session session) {
        return queuedBytes.applyAsLong(session);
    }

    /// The output buffer limit of `client`. A replica's is at least the backlog size, or a partial resync could exceed it on
    /// every attempt.
    OutputBufferLimits.Limit replies(Client client) {
        OutputBufferLimits.Limit limit = settings.outputLimits().value().of(client.type());
        return client.type() == ClientType.REPLICA ? limit.atLeast(backlogSize.getAsLong()) : limit;
    }
}
