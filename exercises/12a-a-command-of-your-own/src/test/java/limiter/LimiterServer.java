package limiter;

import static readis.build.Await.await;

import java.nio.file.Path;
import java.util.stream.Stream;
import readis.protocol.Reply;
import readis.server.TestServer;
import readis.server.WireClient;
import readis.server.modules.ModuleJars;

/// A server that has loaded your module from a jar, with a client, a data directory and a manual clock.
record LimiterServer(TestServer server, WireClient client) implements AutoCloseable {

    static LimiterServer start(Path folder) {
        Path jar = ModuleJars.naming(folder.resolve("limiter.jar"), Limiter.class);
        TestServer server = TestServer.start("--dir", folder.toString(), "--appendonly", "yes",
                "--appendfsync", "always", "--loadmodule", jar.toString());
        WireClient client = server.connect();
        await(() -> !(client.call("DBSIZE") instanceof Reply.Error));
        return new LimiterServer(server, client);
    }

    Reply ask(String line) {
        return client.call(line);
    }

    /// Sends the command repeatedly and returns the replies.
    long[] ask(int times, String line) {
        return Stream.generate(() -> ask(line)).limit(times)
                .mapToLong(reply -> reply instanceof Reply.Int(long left) ? left : Long.MIN_VALUE).toArray();
    }

    /// The line of INFO that gives the size of the append-only file.
    String logSize() {
        return ((Reply.Bulk) ask("INFO persistence")).value().toString().lines()
                .filter(line -> line.startsWith("aof_current_size:")).findFirst().orElseThrow();
    }

    @Override
    public void close() {
        client.close();
        server.close();
    }
}
