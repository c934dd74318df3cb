package readis.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import readis.protocol.Decoded;
import readis.protocol.Reply;
import readis.protocol.ReplyDecoder;

/// A server for one connection, which records the user's requests and replies OK. The test sends the reply to BLPOP.
final class RecordingServer implements AutoCloseable {

    private final ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private final CompletableFuture<Socket> client = new CompletableFuture<>();
    private final List<String> received = new CopyOnWriteArrayList<>();

    RecordingServer() throws IOException {
        Thread.ofPlatform().daemon().start(this::serve);
    }

    private void serve() {
        try (Socket socket = listener.accept()) {
            client.complete(socket);
            ReplyDecoder decoder = new ReplyDecoder();
            ByteBuffer input = ByteBuffer.allocate(64 * 1024);
            for (int next = socket.getInputStream().read(); next >= 0; next = socket.getInputStream().read()) {
                if (decoder.decode(input.put((byte) next).flip()) instanceof Decoded.Complete<Reply>(Reply.Array request)) {
                    answer(request.items().stream().map(word -> ((Reply.Bulk) word).value().toString())
                            .collect(Collectors.joining(" ")));
                }
                input.compact();
            }
        } catch (IOException gone) {
            // The test checks what has arrived.
        }
    }

    private synchronized void answer(String request) throws IOException {
        if (!request.equals("COMMAND DOCS") && !request.equals("INFO replication")) {
            received.add(request);
        }
        if (!request.equals("BLPOP")) {
            send(request.equals("SUBSCRIBE a") ? "*3\r\n$9\r\nsubscribe\r\n$1\r\na\r\n:1\r\n" : "+OK\r\n");
        }
    }

    synchronized void send(String resp) throws IOException {
        client.join().getOutputStream().write(resp.getBytes(StandardCharsets.UTF_8));
    }

    int port() {
        return listener.getLocalPort();
    }

    List<String> received() {
        return received;
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
