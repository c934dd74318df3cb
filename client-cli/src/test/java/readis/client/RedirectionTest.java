package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import readis.protocol.Reply;
import readis.protocol.Request;

/// A client against minimal fake cluster nodes.
class RedirectionTest {

    private final List<String> received = new ArrayList<>();

    /// The node at 7001 has `bob`; `ann` is on its way from 6379 to 7002; a loop leads from 7003 to 7003.
    private Reply answer(int port, String request) {
        return switch (port + " " + request) {
            case "6379 GET bob" -> Reply.error("MOVED 8955 127.0.0.1:7001");
            case "6379 GET ann" -> Reply.error("ASK 2326 :7002");
            case "6379 GET loop", "7003 GET loop" -> Reply.error("MOVED 1 127.0.0.1:7003");
            case "6379 GET ghost" -> Reply.error("MOVED 1 127.0.0.1:1");
            default -> Reply.simple(port + " did it");
        };
    }

    private final class Node implements Connection {

        private final int port;
        private Optional<Reply> waiting = Optional.empty();

        Node(int port) {
            this.port = port;
        }

        @Override
        public void send(Request request) {
            received.add(port + " " + request);
            waiting = Optional.of(request.name().equalsIgnoreCase("multi") ? Reply.OK : answer(port, request.toString()));
        }

        @Override
        public Reply receive() throws IOException {
            Reply reply = waiting.orElseThrow(() -> new EOFException("Server closed the connection"));
            waiting = Optional.empty();
            return reply;
        }

        @Override
        public Optional<Reply> poll() {
            return waiting;
        }

        @Override
        public void close() {
            waiting = Optional.empty();
        }
    }

    private Dialogue client(boolean followsRedirections) {
        return new Dialogue(Target.DEFAULT, address -> {
            int port = ((Address.Tcp) address).port();
            if (port == 1) {
                throw new IOException("Connection refused");
            }
            return new Node(port);
        }, new ScriptedServer.Silence(), followsRedirections);
    }

    @Test
    void usage() {
        Dialogue client = client(true);
        assertThat(client.ask(Request.of("GET", "bob"))).contains(Reply.simple("7001 did it"));
        assertThat(client.ask(Request.of("GET", "ann"))).contains(Reply.simple("7001 did it"));
    }

    @Test
    void aSlotOnItsWayIsAskedForOnce() {
        assertThat(client(true).ask(Request.of("GET", "ann"))).contains(Reply.simple("7002 did it"));
        assertThat(received).containsExactly("6379 GET ann", "7002 ASKING", "7002 GET ann");
    }

    @Test
    void withoutTheOptionTheErrorIsTheReply() {
        assertThat(client(false).ask(Request.of("GET", "bob"))).contains(Reply.error("MOVED 8955 127.0.0.1:7001"));
    }

    /// Another node would run the transaction's next command immediately.
    @Test
    void aTransactionStaysWhereItIs() {
        Dialogue client = client(true);
        client.ask(Request.of("MULTI"));
        assertThat(client.ask(Request.of("GET", "bob"))).contains(Reply.error("MOVED 8955 127.0.0.1:7001"));
    }

    @Test
    void circlesAndGhostsEnd() {
        assertThat(client(true).ask(Request.of("GET", "loop"))).contains(Reply.error("MOVED 1 127.0.0.1:7003"));
        assertThat(client(true).ask(Request.of("GET", "ghost"))).isEmpty();
    }
}
