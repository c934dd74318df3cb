package readis.client;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import readis.client.RealRedis.Outcome;

/// A server for one connection, which answers with fixed bytes and then ends its output.
final class CannedServer {

    /// Once the client has sent `awaited`, the server sends `answer`.
    record Step(String awaited, String answer) {
    }

    private CannedServer() {
    }

    /// Runs our client against a server that follows `steps`.
    static Outcome run(List<Step> steps, String input, String... options) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread.ofPlatform().daemon().start(() -> serve(server, steps));
            List<String> words = new ArrayList<>(List.of("-p", Integer.toString(server.getLocalPort())));
            words.addAll(List.of(options));
            return OurClient.run(Map.of(), input, words);
        }
    }

    private static void serve(ServerSocket server, List<Step> steps) {
        try (Socket client = server.accept()) {
            for (Step step : steps) {
                skipPast(step.awaited(), client.getInputStream());
                client.getOutputStream().write(step.answer().getBytes(StandardCharsets.ISO_8859_1));
            }
            client.shutdownOutput();
            client.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException gone) {
            // The test checks what the client made of it.
        }
    }

    private static void skipPast(String text, InputStream input) throws IOException {
        StringBuilder received = new StringBuilder();
        while (received.indexOf(text) < 0) {
            int next = input.read();
            if (next < 0) {
                throw new IOException("The client has left");
            }
            received.append((char) next);
        }
    }
}
