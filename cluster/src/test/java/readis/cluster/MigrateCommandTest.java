package readis.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import readis.protocol.Reply;
import readis.protocol.Request;

/// MIGRATE with invalid options, or a target that stays unreachable. [MigrateCommandProperties] has the other cases.
class MigrateCommandTest {

    private final ScriptedNode node = new ScriptedNode("a", Topology.SMALL);
    private final MigrationPool.Connection connection = mock();
    private final List<Request> sent = new ArrayList<>();

    @BeforeEach
    void connect() throws IOException {
        node.migrationPool = mock();
        when(node.migrationPool.connection("b", 1, 1000)).thenReturn(connection);
        doAnswer(call -> sent.addAll(call.getArgument(0))).when(connection).send(any());
        node.call("SET x x PX 500");
        node.call("SET y y");
    }

    /// The reply, followed by the keys that are left.
    private String migrate(String arguments) {
        return node.call("MIGRATE b 1 " + arguments) + " [" + node.call("MGET x y") + "]";
    }

    @Test
    void anInvalidCallSendsNothing() {
        assertThat(Stream.of("x 0 0 AUTH", "x 0 0 MOVE", "x 0 0 KEYS y").map(this::migrate))
                .allMatch(reply -> reply.startsWith("ERR"));
        assertThat(migrate("z 0 0")).isEqualTo("NOKEY [x y]");
        assertThat(sent).isEmpty();
    }

    @Test
    void aClosedConnectionIsRetriedOnlyBeforeTheFirstKey() throws IOException {
        when(connection.receive()).thenThrow(new IOException()).thenReturn(Reply.OK).thenThrow(new IOException());
        assertThat(migrate(" 0 0 KEYS x y")).endsWith("reading to target instance [y]");
        assertThat(migrate("y 0 0")).endsWith("reading to target instance [y]");
        assertThat(sent).hasSize(6);
    }

    @Test
    void anUnreachableTargetLosesNothing() throws IOException {
        doThrow(new IOException(), new MigrationPool.TimedOutException()).when(connection).send(any());
        assertThat(migrate("x 0 0")).endsWith("writing to target instance [x y]");
        when(node.migrationPool.connection("b", 1, 5)).thenThrow(new IOException());
        assertThat(migrate("x 0 5")).endsWith("connecting to the client [x y]");
    }
}
