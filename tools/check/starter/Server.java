import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashMap;
import java.util.Map;

/// The start of your own Redis. It passes the first stage, and the checker explains the next one:
///
///     readis check -- java Server.java
public class Server {

    public static void main(String[] arguments) throws IOException {
        int port = Integer.parseInt(flags(arguments).getOrDefault("--port", "6379"));
        try (ServerSocket listener = new ServerSocket(port, 50, InetAddress.getByName("127.0.0.1"))) {
            System.out.println("Listening on port " + port);
            while (true) {
                try (Socket client = listener.accept()) {
                    serve(client);
                }
            }
        }
    }

    private static void serve(Socket client) throws IOException {
        // This discards all requests. Read one instead, and write the reply to client.getOutputStream().
        client.getInputStream().transferTo(OutputStream.nullOutputStream());
    }

    /// The checker passes every flag with exactly one value.
    private static Map<String, String> flags(String[] arguments) {
        Map<String, String> flags = new HashMap<>();
        for (int i = 0; i + 1 < arguments.length; i += 2) {
            flags.put(arguments[i], arguments[i + 1]);
        }
        return flags;
    }
}
