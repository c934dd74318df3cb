package readis.server.replication;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/// A fake master that sends truncated snapshots.
final class BrokenMaster implements AutoCloseable {

    private static final String SNAPSHOT = "+FULLRESYNC " + "a".repeat(40) + " 0\r\n$9\r\nREDIS0011";

    private final ServerSocket socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

    BrokenMaster() throws IOException {
        Thread.ofPlatform().name("broken-master").start(this::serve);
    }

    int port() {
        return socket.getLocalPort();
    }

    private void serve() {
        while (!socket.isClosed()) {
            try (Socket replica = socket.accept()) {
                answer(replica);
            } catch (IOException gone) {
                // the replica reconnects
            }
        }
    }

    private void answer(Socket replica) throws IOException {
        OutputStream replies = replica.getOutputStream();
        BufferedReader requests = new BufferedReader(
                new InputStreamReader(replica.getInputStream(), StandardCharsets.ISO_8859_1));
        for (String line = requests.readLine(); line != null; line = requests.readLine()) {
            String reply = switch (line) {
                case "PING" -> "+PONG\r\n";
                case "REPLCONF" -> "+OK\r\n";
                case "PSYNC" -> SNAPSHOT;
                default -> "";
            };
            replies.write(reply.getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
