package readis.sentinel;

import java.util.Optional;
import java.util.function.Consumer;
import readis.protocol.Reply;
import readis.protocol.Request;

/// The connections to one instance: one for commands and, unless it is a sentinel, one for Pub/Sub (Redis: `instanceLink`).
///
/// A peer has one [KnownSentinel] entry per master, and these share a link. Five peers that monitor 100 masters need five
/// connections instead of 500.
final class InstanceLink {

    Optional<RemoteConnection> commands = Optional.empty();
    Optional<RemoteConnection> pubsub = Optional.empty();
    /// The number of instances that share this link.
    int references;
    /// When the last valid PING reply arrived.
    long lastAvailable;
    /// When the oldest PING without a valid reply was sent; 0 if there is none.
    long pingedSince;
    long lastPing;
    /// When the last PING reply of any kind arrived.
    long lastPong;
    long lastReconnection;
    long lastMessage;

    /// Whether a required connection is missing.
    boolean isDisconnected = true;

    InstanceLink(long now) {
        restart(now);
    }

    /// Starts the timers as if a PING had just been sent, so that an instance that never accepts a connection times out
    /// too.
    void restart(long now) {
        pingedSince = now;
        lastPing = 0;
        lastAvailable = now;
        lastPong = now;
    }

    /// How long the instance has owed a valid reply; 0 if it owes none.
    long unresponsiveFor(long now) {
        if (pingedSince != 0) {
            return now - pingedSince;
        }
        return isDisconnected ? now - lastAvailable : 0;
    }

    /// Sends on the command connection, which must be open.
    void send(Request request, Consumer<Reply> onReply) {
        commands.orElseThrow().send(request, onReply);
    }

    int pending() {
        return commands.map(RemoteConnection::pending).orElse(0);
    }

    void lost(RemoteConnection connection) {
        connection.markClosed();
        if (commands.equals(Optional.of(connection))) {
            commands = Optional.empty();
        } else {
            pubsub = Optional.empty();
        }
        isDisconnected = true;
    }
}
