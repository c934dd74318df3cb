package readis.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import readis.protocol.Reply;
import readis.protocol.Request;

/// MIGRATE against a target that refuses, times out or disconnects. A key is deleted only if the target has accepted it.
class MigrateCommandTest {

    private static final Reply REFUSED = Reply.error("ERR no");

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
    void optionsBecomeOnePipeline() throws IOException {
        when(connection.receive()).thenReturn(Reply.OK);
        assertThat(migrate(" 3 0 COPY REPLACE AUTH2 u p KEYS x y z")).isEqualTo("OK [x y]");
        assertThat(sent).isEqualTo(Stream.of("AUTH u p", "SELECT 3", "RESTORE-ASKING x 500 dump REPLACE",
                "RESTORE-ASKING y 0 dump REPLACE").map(ScriptedNode::request).toList());
        verify(connection).selected(3);
    }

    @Test
    void anInvalidCallSendsNothing() {
        assertThat(Stream.of("x 0 0 AUTH", "x 0 0 MOVE", "x 0 0 KEYS y").map(this::migrate))
                .allMatch(reply -> reply.startsWith("ERR"));
        assertThat(migrate("z 0 0")).isEqualTo("NOKEY [x y]");
        assertThat(sent).isEmpty();
    }

    @Test
    void refusedKeysStay() throws IOException {
        when(connection.receive()).thenReturn(REFUSED, Reply.OK, REFUSED, Reply.OK);
        assertThat(migrate("x 0 0 AUTH wrong")).endsWith("ERR no [x y]");
        assertThat(migrate(" 0 0 KEYS x y")).endsWith("ERR no [x]");
    }

    @Test
    void onlyTheAcceptedKeysArePropagatedAsDeleted() throws IOException {
        List<Request> effects = new ArrayList<>();
        List<String> events = new ArrayList<>();
        node.keyspace.effects().listen(unit -> unit.forEach(effect -> effects.add(effect.request())));
        node.keyspace.listen(event -> events.add(event.name() + " " + event.key()));
        when(connection.receive()).thenReturn(REFUSED, Reply.OK);
        migrate(" 0 0 KEYS x y");
        node.keyspace.effects().handOut();
        assertThat(effects).containsExactly(Request.of("DEL", "y"));
        assertThat(events).containsExactly("del y");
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

    @Test
    void moduleDataMustArriveUnlessTheTargetLacksTheModule() throws IOException {
        node.moduleData.add(Request.of("TAG"));
        when(connection.receive())
                .thenReturn(Reply.OK, Reply.OK, REFUSED, Reply.OK, Reply.OK, Reply.error("ERR unknown command"));
        assertThat(migrate("x 0 0")).endsWith("ERR no [x y]");
        assertThat(migrate("x 0 0")).isEqualTo("OK [y]");
        assertThat(sent).endsWith(Request.of("ASKING"), Request.of("TAG"));
    }
}
