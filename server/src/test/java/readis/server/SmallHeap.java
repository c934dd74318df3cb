package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.UnaryOperator;
import readis.protocol.Bytes;
import readis.protocol.InlineWords;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Session;
import readis.server.client.TestClock;
import readis.server.process.ServerMode;

/// A server that takes its heap for a small one, so that a test reaches the limit and the ceiling with little data.
final class SmallHeap {

    final Server server;
    final TestClock time;
    private final Session client;

    SmallHeap(long bytes) {
        SteppedServer stepped = new SteppedServer();
        Environment ports = stepped.server.environment();
        time = stepped.time;
        server = new Server(new Environment(ports.clock(), ports.random(), ports.transport(), ports.disk(),
                ports.background(), new InMemoryServer.FixedMetrics() {
                    @Override
                    public long countedHeap() {
                        return bytes;
                    }
                }), ServerMode.STANDALONE);
        client = server.newSession();
        client.allowBlocking(false);
    }

    Reply ask(String line) {
        return ask(request(line));
    }

    Reply ask(Request request) {
        return server.dispatch(client, request);
    }

    /// Runs a request as if it came from a master or an AOF.
    Reply replay(Request request) {
        return server.dispatch(Session.forReplay(), request);
    }

    /// The size of the data, in bytes.
    long used() {
        return server.keyspace().weight();
    }

    /// Adds strings until the data exceeds `bytes`, whatever the limits.
    void fillTo(long bytes) {
        String value = "x".repeat(10_000);
        for (int key = 0; used() <= bytes; key++) {
            assertThat(replay(Request.of("SET", "filler:" + key, value))).isEqualTo(Reply.OK);
        }
    }

    /// Adds a command that runs `body`.
    void addCommand(String name, Runnable body) {
        server.table().add("test", List.of(Command.named(name).runs((_, _) -> {
            body.run();
            return Reply.OK;
        })), UnaryOperator.identity());
        server.security().commandsChanged();
    }

    static Request request(String line) {
        return Request.of(InlineWords.split(Bytes.of(line)).orElseThrow());
    }
}
