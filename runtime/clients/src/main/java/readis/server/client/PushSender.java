package readis.server.client;

import java.util.Collection;
import java.util.EnumMap;
import java.util.Map;
import readis.protocol.Reply;
import readis.protocol.ReplyEncoder;
import readis.protocol.RespVersion;
import readis.protocol.WireBuffer;
import readis.protocol.command.Post;
import readis.protocol.command.Session;

/// Sends messages to subscribers, encoding each message only once per protocol version.
///
/// Owned by the command thread.
public final class PushSender implements Post {

    private final Clients clients;

    public PushSender(Clients clients) {
        this.clients = clients;
    }

    @Override
    public void send(Collection<Session> listeners, Reply message) {
        Map<RespVersion, byte[]> wire = new EnumMap<>(RespVersion.class);
        for (Session listener : listeners) {
            byte[] bytes = wire.computeIfAbsent(listener.version(), version -> encoded(message, version));
            clients.find(listener.id()).ifPresent(client -> client.connection().push(bytes));
        }
    }

    private static byte[] encoded(Reply message, RespVersion version) {
        WireBuffer buffer = new WireBuffer();
        ReplyEncoder.encode(message, version, buffer);
        return buffer.takeAll();
    }
}
