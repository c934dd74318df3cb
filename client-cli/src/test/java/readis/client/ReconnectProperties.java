package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.Request;

/// The connection closes at any point: between requests, before a reply, or while a new one selects its database.
class ReconnectProperties {

    private static final String CLOSES = "-- the connection closes --";
    private static final String CLOSES_LATER = "-- the next request that arrives will close its connection --";

    @Property
    @Law("CLI-9")
    void aClosedConnectionIsReopenedOutsideATransaction(@ForAll("scripts") List<String> script) {
        ClosingServer server = new ClosingServer();
        try (Dialogue dialogue = new Dialogue(Target.DEFAULT, server, new ScriptedServer.Silence())) {
            dialogue.connect();
            for (String line : script) {
                switch (line) {
                    case CLOSES -> server.isOpen = false;
                    case CLOSES_LATER -> server.closesAtNextRequest = true;
                    default -> check(line, dialogue, server);
                }
            }
        }
    }

    private static void check(String line, Dialogue dialogue, ClosingServer server) {
        State state = server.state();
        Statistics.label("the connection before a request").collect(state).coverage(
                coverage -> List.of(State.values()).forEach(each -> coverage.check(each).count(count -> count > 10)));
        int before = server.connections;
        boolean isAnswered = dialogue.ask(Request.of(line.split(" "))).isPresent();
        boolean mustReconnect = state == State.CLOSED_OUTSIDE_A_TRANSACTION || state == State.KNOWN_TO_BE_CLOSED;
        assertThat(server.connections - before).as("connections opened for %s, when the last one was %s", line, state)
                .isEqualTo(mustReconnect ? 1 : 0);
        // The EXEC of a lost transaction is refused, by CLI-8.
        if (!line.equals("EXEC")) {
            assertThat(isAnswered).as("whether %s got a reply", line).isEqualTo(server.isOpen);
        }
    }

    @Provide
    Arbitrary<List<String>> scripts() {
        return Arbitraries.of("PING", "MULTI", "EXEC", "SELECT 2", CLOSES, CLOSES_LATER).list().ofMaxSize(12);
    }

    enum State { OPEN, CLOSED_OUTSIDE_A_TRANSACTION, CLOSED_INSIDE_A_TRANSACTION, KNOWN_TO_BE_CLOSED }

    /// A server and its latest connection.
    private static final class ClosingServer implements Dialogue.Connector, Connection {
        private SelectingServer session = new SelectingServer();
        private Reply reply = Reply.NONE;
        private int connections;
        private boolean isOpen;
        private boolean closesAtNextRequest;
        private boolean hasClientSeenTheEnd;

        State state() {
            if (isOpen) {
                return State.OPEN;
            }
            if (hasClientSeenTheEnd) {
                return State.KNOWN_TO_BE_CLOSED;
            }
            return session.isInTransaction() ? State.CLOSED_INSIDE_A_TRANSACTION : State.CLOSED_OUTSIDE_A_TRANSACTION;
        }

        @Override
        public Connection open(Address address) {
            session = new SelectingServer();
            connections++;
            isOpen = true;
            hasClientSeenTheEnd = false;
            return this;
        }

        @Override
        public void send(Request request) {
            reply = session.answer(request);
            isOpen &= !closesAtNextRequest;
            closesAtNextRequest = false;
        }

        @Override
        public Reply receive() throws IOException {
            return poll().orElse(reply);
        }

        @Override
        public Optional<Reply> poll() throws IOException {
            if (!isOpen) {
                hasClientSeenTheEnd = true;
                throw new EOFException("Server closed the connection");
            }
            return Optional.empty();
        }

        @Override
        public void close() {
            isOpen = false;
        }
    }
}
