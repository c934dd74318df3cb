package readis.server;

import readis.protocol.Bytes;
import readis.protocol.InlineWords;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Session;
import readis.server.process.ServerMode;

/// A server that takes its heap for a small one, so that a test reaches the limit and the ceiling with little data.
final class SmallHeap {

    final Server server;
    private final Session client;

    SmallHeap(long bytes) {
        Environment ports = new SteppedServer().server.environment();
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

    static Request request(String line) {
        return Request.of(InlineWords.split(Bytes.of(line)).orElseThrow());
    }
}
