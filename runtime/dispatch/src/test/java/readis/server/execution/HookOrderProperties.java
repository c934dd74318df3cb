package readis.server.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.server.execution.CommandGate.gate;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.BeforeTry;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.Gate;
import readis.protocol.command.Session;
import readis.server.client.ClientState;
import readis.server.client.TestClient;

/// What happens around a command, for every origin and every way in which it can end.
class HookOrderProperties {

    enum Ending { REPLY, ERROR, BUG, OUT_OF_MEMORY, REJECTED_BY_A_GATE, ANSWERED_BY_A_GATE }

    private static final Request WRITE = Request.of("WRITE");
    private static final Reply.Error ERROR = Reply.error("ERR failed");
    private static final Reply.Error REFUSAL = Reply.error("ERR from the hook");

    private TestServer server;
    private List<String> calls;

    @BeforeTry
    void createServer() {
        server = new TestServer();
        calls = new ArrayList<>();
        server.useHooks(new RecordingHooks());
        server.keyspace.effects().listen(group -> group.forEach(effect -> calls.add("effect in " + effect.database())));
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("SRV-31")
    void hooksSurroundTheHandlerAndPrecedeItsEffects(@ForAll CommandOrigin origin, @ForAll Ending ending) {
        Command command = Command.named("write").runs((session, _) -> write(session, ending));
        server.add(command);
        server.add(gate("tested", (_, _, _) -> switch (ending) {
            case REJECTED_BY_A_GATE -> new Gate.Verdict.Answer(ERROR);
            case ANSWERED_BY_A_GATE -> new Gate.Verdict.Answer(Reply.PONG);
            default -> Gate.Verdict.PASS;
        }, origin));
        Session session = server.connect().session();
        session.select(1);

        try {
            calls.add(ReplyText.of(server.executor().execute(origin, session, command, WRITE)));
        } catch (IllegalStateException | OutOfMemoryError thrown) {
            calls.add("thrown");
        }

        String started = "before " + origin + ", handler, ";
        String measured = origin == CommandOrigin.AOF ? ""
                : "measured 7 ns in 1" + (origin == CommandOrigin.UNBLOCKED ? " again, " : ", ");
        assertThat(String.join(", ", calls)).isEqualTo(switch (ending) {
            case REPLY -> started + measured + "after, effect in 1, OK";
            case ERROR -> started + measured + "after, effect in 1, ERR failed";
            case BUG -> started + "after, effect in 1, thrown";
            case OUT_OF_MEMORY -> started + "after, thrown";
            case ANSWERED_BY_A_GATE -> "PONG";
            case REJECTED_BY_A_GATE -> switch (origin) {
                case TRANSACTION -> "ERR failed";
                case SCRIPT, MODULE, XRAY -> "rejected, ERR failed";
                case CLIENT, UNBLOCKED, AOF, MASTER -> "rejected, refused write, ERR from the hook";
            };
        });
    }

    /// Takes 7 ns, changes a key and selects another database.
    private Reply write(Session session, Ending ending) {
        calls.add("handler");
        server.time.sleep(7);
        server.keyspace.effects().changed(1);
        session.select(2);
        return switch (ending) {
            case ERROR -> throw new CommandException(ERROR);
            case BUG -> throw new IllegalStateException("a bug in a command");
            case OUT_OF_MEMORY -> throw new OutOfMemoryError("simulated");
            default -> Reply.OK;
        };
    }

    @Example
    @Law("SRV-31")
    void theEffectsOfATransactionFollowAllOfItsHooks() {
        TestClient client = server.connect();
        Stream.of("MULTI", "SET a 1", "SET b 2").forEach(client::send);
        calls.clear();
        client.send("EXEC");
        assertThat(calls).filteredOn(call -> !call.startsWith("measured")).containsExactly("before CLIENT",
                "before TRANSACTION", "after", "before TRANSACTION", "after", "after", "effect in 0", "effect in 0");
    }

    @Example
    void anUnknownCommandIsOnlyRefused() {
        assertThat(server.connect().send("NOPE")).isEqualTo(REFUSAL);
        assertThat(calls).containsExactly("refused NOPE");
    }

    @Example
    void aWaitThatTimesOutIsReportedWithItsRequest() {
        server.connect().send("BLPOP jobs 1");
        calls.clear();
        server.advance(1000);
        assertThat(calls).containsExactly("unblocked BLPOP jobs 1");
    }

    private final class RecordingHooks implements CommandHooks {
        @Override
        public Reply refused(Session session, Bytes name, Reply.Error error) {
            calls.add("refused " + name);
            return REFUSAL;
        }

        @Override
        public void rejected(Session session, Command command, Request request) {
            calls.add("rejected");
        }

        @Override
        public void before(CommandOrigin origin, Session session, Command command, Request request) {
            calls.add(ClientState.of(session).runsCommand() ? "before " + origin : "not marked as running");
        }

        @Override
        public void measured(Session session, int database, Command command, Request request, long nanos, boolean isRetry) {
            calls.add("measured " + nanos + " ns in " + database + (isRetry ? " again" : ""));
        }

        @Override
        public void unblocked(Session session, Command command, Request request, long nanos) {
            calls.add("unblocked " + request);
        }

        @Override
        public void after(Session session, Command command, Request request) {
            calls.add("after");
        }
    }
}
