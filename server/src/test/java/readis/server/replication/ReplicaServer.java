package readis.server.replication;

import static readis.build.Await.await;

import java.nio.file.Path;
import readis.protocol.Reply;
import readis.server.TestServer;
import readis.server.WireClient;

/// A replicating server on the real clock, with a client.
public final class ReplicaServer implements AutoCloseable {

    private final TestServer server;
    private final WireClient client;

    /// @param directory for its files
    /// @param directives beside those that make tests quick
    public ReplicaServer(Path directory, String... directives) {
        String[] all = new String[directives.length + 6];
        System.arraycopy(new String[] {"--dir", directory.toString(), "--enable-debug-command", "yes",
            "--repl-diskless-sync-delay", "0"}, 0, all, 0, 6);
        System.arraycopy(directives, 0, all, 6, directives.length);
        server = TestServer.startOnSystemClock(all);
        client = server.connect();
    }

    public int port() {
        return server.port();
    }

    public Reply call(String line) {
        return client.call(line);
    }

    /// The value of a line of INFO.
    String info(String name) {
        return info(client, name);
    }

    static String info(WireClient client, String name) {
        String page = ((Reply.Bulk) client.call("INFO all")).value().toString();
        return page.lines().filter(line -> line.startsWith(name + ":")).findFirst().orElse(":").split(":", 2)[1];
    }

    void awaitInfo(String name, String value) {
        await(() -> "INFO shows %s:%s, but it shows %s".formatted(name, value, info(name)), () -> info(name).equals(value));
    }

    /// Becomes a replica of the server at `port`, and waits until it is in sync.
    public void follow(int port) {
        call("REPLICAOF 127.0.0.1 " + port);
        awaitInfo("master_link_status", "up");
    }

    /// Waits until both have the same data.
    static void awaitEqual(WireClient one, WireClient other) {
        await(() -> "both servers have the same data",
                () -> one.call("DEBUG DIGEST").equals(other.call("DEBUG DIGEST")));
    }

    public void awaitEqual(ReplicaServer other) {
        awaitEqual(client, other.client);
    }

    WireClient client() {
        return client;
    }

    @Override
    public void close() {
        client.close();
        server.close();
    }
}
