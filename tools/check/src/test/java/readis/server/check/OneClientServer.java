package readis.server.check;

import java.io.IOException;
import java.io.OutputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.OptionalInt;

/// Accepts a single connection, like a solution to the first stages.
record OneClientServer(ServerSocket listener) implements Program {

    interface Behaviour {
        void serve(Socket client) throws IOException;
    }

    static Program start(Behaviour behaviour) throws IOException {
        ServerSocket listener = new ServerSocket(0, 1, Target.ADDRESS);
        Thread.ofPlatform().daemon().start(() -> {
            try (Socket client = listener.accept()) {
                behaviour.serve(client);
                client.getInputStream().transferTo(OutputStream.nullOutputStream());
            } catch (IOException closed) {
                // The check is over.
            }
        });
        return new OneClientServer(listener);
    }

    /// Sends these bytes, whatever it is asked.
    static Behaviour sends(String bytes) {
        return client -> client.getOutputStream().write(bytes.getBytes(StandardCharsets.ISO_8859_1));
    }

    @Override
    public int port() {
        return listener.getLocalPort();
    }

    @Override
    public OptionalInt exitStatus() {
        return OptionalInt.empty();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
