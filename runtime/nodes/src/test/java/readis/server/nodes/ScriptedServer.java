package readis.server.nodes;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Collectors;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.RespVersion;
import readis.protocol.Wire;

/// Listens on a free port, and answers the requests of one client after another with what a test has prepared.
final class ScriptedServer implements AutoCloseable {

    /// Each with its words separated by spaces.
    final List<String> requests = new CopyOnWriteArrayList<>();

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Function<String, Reply> script;

    ScriptedServer(Function<String, Reply> script) throws IOException {
        this.script = script;
        Thread.ofPlatform().daemon().start(this::serve);
    }

    int port() {
        return listener.getLocalPort();
    }

    private void serve() {
        while (!listener.isClosed()) {
            try (Socket socket = listener.accept()) {
                answer(socket);
            } catch (IOException _) {
                // The client has left, or the test has ended.
            }
        }
    }

    /// A request is an array of bulk strings, so it can be read like a reply.
    private void answer(Socket socket) throws IOException {
        BlockingClient client = new BlockingClient(socket, 0);
        while (client.reply() instanceof Reply.Array words) {
            String request = words.items().stream().map(ReplyText::of).collect(Collectors.joining(" "));
            requests.add(request);
            socket.getOutputStream().write(Wire.encode(script.apply(request), RespVersion.RESP2));
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
