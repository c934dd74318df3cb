package readis.observability;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Session;

/// Law OBS-2: what a client receives between MONITOR and its disconnection.
class MonitorProperties {

    enum Step { MONITOR, GET, GET_BY_UNIX_SOCKET, RETRY, SCRIPT, ADMIN_COMMAND, DISCONNECT }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("OBS-2")
    void eachCommandIsShownOnce(@ForAll("steps") List<Step> steps) {
        ObservedCommands commands = new ObservedCommands();
        commands.clock.advance(Duration.ofMillis(25));
        List<String> expected = new ArrayList<>();
        boolean monitors = false;
        for (Step step : steps) {
            take(step, commands, monitors);
            monitors = step == Step.MONITOR || monitors && step != Step.DISCONNECT;
            if (monitors) {
                linesOf(step).forEach(line -> expected.add("1700000000.025000 " + line));
            }
        }
        assertThat(commands.sent).isEqualTo(expected);
        assertThat(commands.observability.isMonitor(commands.session)).isEqualTo(monitors);
        for (String line : List.of("get a", "set a 1", "publish n x")) {
            assertThat(commands.passesGate(commands.session, line)).as(line).isEqualTo(!monitors);
            assertThat(commands.passesGate(new Session(2, true), line)).isTrue();
        }
        assertThat(commands.passesGate(commands.session, "hello")).isTrue();
    }

    private static void take(Step step, ObservedCommands commands, boolean monitors) {
        Session client = new Session(step == Step.GET_BY_UNIX_SOCKET ? ObservedCommands.UNIX_SOCKET_ID : 2, true);
        client.select(3);
        switch (step) {
            case MONITOR -> assertThat(commands.ask("monitor")).isEqualTo(monitors ? Reply.NONE : Reply.OK);
            case DISCONNECT -> commands.observability.forget(commands.session);
            case GET, GET_BY_UNIX_SOCKET, RETRY -> commands.observe(client, "get a\n", 1, step == Step.RETRY);
            case ADMIN_COMMAND -> commands.observe(client, "slowlog len", 1, false);
            case SCRIPT -> {
                Request eval = Request.of("eval", "s", "0");
                commands.observability.starts(client, commands.command(eval), eval);
                commands.observe(client.forScript(), "get b", 1, false);
                commands.observability.ended(client, 3, commands.command(eval), eval, 1, false);
            }
        }
    }

    private static List<String> linesOf(Step step) {
        return switch (step) {
            case GET -> List.of("[3 127.0.0.1:5000] \"get\" \"a\\n\"");
            case GET_BY_UNIX_SOCKET -> List.of("[3 unix:/socket] \"get\" \"a\\n\"");
            case SCRIPT -> List.of("[3 127.0.0.1:5000] \"eval\" \"s\" \"0\"", "[3 lua] \"get\" \"b\"");
            case MONITOR, RETRY, ADMIN_COMMAND, DISCONNECT -> List.of();
        };
    }

    @Provide
    static Arbitrary<List<Step>> steps() {
        return Arbitraries.of(Step.class).list().ofMaxSize(3);
    }
}
