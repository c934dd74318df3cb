package readis.sentinel;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.sentinel.Timings.Name;

/// Opens, authenticates, pings and reopens the connections to monitored instances.
final class InstanceConnector {

    private record Connected(InstanceLink link, RemoteConnection connection) {
    }

    private final SentinelState state;
    private final Map<Long, Connected> connections = new HashMap<>();
    private long lastNumber;

    InstanceConnector(SentinelState state) {
        this.state = state;
    }

    /// Opens missing connections, at most once per ping period (Redis: `sentinelReconnectInstance`).
    ///
    /// @param hellos receives the messages on the instance's hello channel
    void reconnect(Instance instance, Consumer<Bytes> hellos) {
        InstanceLink link = instance.link;
        if (!link.isDisconnected || instance.address.port() == 0
                || state.now() - link.lastReconnection < state.timings.get(Name.PING_PERIOD)) {
            return;
        }
        link.lastReconnection = state.now();
        resolveAgain(instance);
        if (!instance.address.isResolved()) {
            return;
        }
        if (link.commands.isEmpty()) {
            link.commands = Optional.of(connect(instance, "cmd", _ -> { }));
            ping(instance);
        }
        if (!(instance instanceof KnownSentinel) && link.pubsub.isEmpty()) {
            RemoteConnection pubsub = connect(instance, "pubsub", message -> handleMessage(link, message, hellos));
            link.pubsub = Optional.of(pubsub);
            pubsub.send(instance.request("SUBSCRIBE", HelloMessage.CHANNEL), reply -> subscribed(link, pubsub, reply));
        }
        link.isDisconnected = false;
    }

    /// A rejected subscription (a missing password, for example) is retried on a new connection.
    private void subscribed(InstanceLink link, RemoteConnection messages, Reply reply) {
        if (reply instanceof Reply.Error) {
            close(link, messages);
        } else {
            link.lastMessage = state.now();
        }
    }

    /// A restarted server may have the same name and a new IP address. A failed lookup keeps the last known one.
    private void resolveAgain(Instance instance) {
        if (state.settings.resolvesNames && instance.link.commands.isEmpty()) {
            state.resolve(instance.address.host(), instance.address.port()).filter(ServerAddress::isResolved)
                    .ifPresent(address -> state.durable.setAddress(instance, address));
        }
    }

    /// Connects, authenticates, and names the connection for the server's CLIENT LIST.
    private RemoteConnection connect(Instance instance, String kind, Consumer<Reply> messages) {
        RemoteConnection connection =
                new RemoteConnection(++lastNumber, instance.address, state.now(), state::act, messages);
        connections.put(connection.id(), new Connected(instance.link, connection));
        if (!(instance instanceof KnownSentinel)) {
            authenticate(instance, connection, instance.master().user, instance.master().password);
        } else if (state.settings.password.isEmpty()) {
            authenticate(instance, connection, "", state.environment.password());
        } else {
            authenticate(instance, connection, state.settings.user, state.settings.password);
        }
        connection.send(instance.request("CLIENT", "SETNAME", "sentinel-%.8s-%s".formatted(state.durable.id(), kind)),
                _ -> { });
        return connection;
    }

    private static void authenticate(Instance instance, RemoteConnection connection, String user, String password) {
        if (!password.isEmpty()) {
            connection.send(user.isEmpty() ? instance.request("AUTH", password) : instance.request("AUTH", user, password),
                    _ -> { });
        }
    }

    void ping(Instance instance) {
        InstanceLink link = instance.link;
        link.send(instance.request("PING"), reply -> handlePingReply(instance, link, reply));
        link.lastPing = state.now();
        if (link.pingedSince == 0) {
            link.pingedSince = state.now();
        }
    }

    /// LOADING and MASTERDOWN show a working server. BUSY does not: once that makes it SDOWN, its script is killed.
    private void handlePingReply(Instance instance, InstanceLink link, Reply reply) {
        String text = switch (reply) {
            case Reply.Simple(Bytes word) -> word.toString();
            case Reply.Error(Bytes error) -> error.toString();
            default -> "";
        };
        if (text.startsWith("PONG") || text.startsWith("LOADING") || text.startsWith("MASTERDOWN")) {
            link.lastAvailable = state.now();
            link.pingedSince = 0;
            if (text.startsWith("PONG") && instance instanceof MonitoredMaster master) {
                master.isRebooting = false;
            }
        } else if (text.startsWith("BUSY") && instance.isSubjectivelyDown && !instance.wasSentScriptKill) {
            instance.wasSentScriptKill = true;
            link.send(instance.request("SCRIPT", "KILL"), _ -> { });
        }
        link.lastPong = state.now();
    }

    private void handleMessage(InstanceLink link, Reply message, Consumer<Bytes> hellos) {
        link.lastMessage = state.now();
        if (message instanceof Reply.Array(List<Reply> items) && items.size() == 3
                && items.getFirst().equals(Reply.bulk("message")) && items.getLast() instanceof Reply.Bulk(Bytes hello)) {
            hellos.accept(hello);
        }
    }

    /// Closes connections that have gone quiet. TCP may take minutes to report that the other end has vanished.
    void closeStale(Instance instance) {
        InstanceLink link = instance.link;
        long now = state.now();
        if (link.pingedSince != 0 && now - Math.max(link.pingedSince, link.lastPong) > instance.master().downAfter / 2) {
            link.commands.filter(this::isOld).ifPresent(connection -> close(link, connection));
        }
        if (now - link.lastMessage > 3 * state.timings.get(Name.PUBLISH_PERIOD)) {
            link.pubsub.filter(this::isOld).ifPresent(connection -> close(link, connection));
        }
    }

    private boolean isOld(RemoteConnection connection) {
        return state.now() - connection.since() > state.timings.get(Name.MIN_LINK_RECONNECT_PERIOD);
    }

    void disconnect(InstanceLink link) {
        link.commands.ifPresent(connection -> close(link, connection));
        link.pubsub.ifPresent(connection -> close(link, connection));
    }

    private void close(InstanceLink link, RemoteConnection connection) {
        connections.remove(connection.id());
        link.lost(connection);
        state.act(new SentinelAction.Close(connection.id()));
    }

    void on(SentinelEvent.Connected event) {
        Optional.ofNullable(connections.get(event.connection()))
                .ifPresent(found -> found.connection().connected(event.localAddress()));
    }

    void on(SentinelEvent.Received event) {
        Optional.ofNullable(connections.get(event.connection())).ifPresent(found -> {
            if (!found.connection().receive(event.bytes())) {
                close(found.link(), found.connection());
            }
        });
    }

    void on(SentinelEvent.Closed event) {
        Optional.ofNullable(connections.remove(event.connection())).ifPresent(gone -> gone.link().lost(gone.connection()));
    }
}
