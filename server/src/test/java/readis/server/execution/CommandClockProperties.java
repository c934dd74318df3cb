package readis.server.execution;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.lifecycle.BeforeTry;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.AclCategory;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.server.SteppedServer;
import readis.server.client.TestClient;
import readis.server.client.TestClock;

/// The time that commands see while the real time moves. `WORK n` takes n µs, and replies with the two clocks as it ends:
/// the one for expiry in ms, and that of TIME in µs, both since the start of the test.
class CommandClockProperties {

    private SteppedServer server;
    private TestClient client;

    @BeforeTry
    void createServer() {
        server = new SteppedServer();
        server.add(Command.named("work").arity(2).runs((_, request) -> {
            server.time.sleep(1000 * Long.parseLong(request.word(1).toString()));
            Duration reported = Duration.between(Instant.ofEpochMilli(TestClock.START), server.services.clock().reported());
            return Reply.array(Reply.integer(server.services.clock().millis() - TestClock.START),
                    Reply.integer(reported.toNanos() / 1000));
        }));
        server.add(Command.named("nest").arity(-2).flags(CommandFlag.NOSCRIPT).categories(AclCategory.SCRIPTING)
                .runs((session, request) -> new Reply.Array(request.words().stream().skip(1)
                        .map(micros -> Request.of("WORK", micros.toString()))
                        .map(work -> server.run(CommandOrigin.SCRIPT, session.forScript(), work)).toList())));
        server.add(Command.named("event").arity(1).runs((_, _) -> {
            server.services.clock().refresh();
            return Reply.OK;
        }));
        client = server.connect();
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("SRV-3")
    void bothClocksStandStillInsideExecAndScripts(@ForAll("durations") List<Integer> micros, @ForAll boolean usesScripts,
            @ForAll boolean usesMulti) {
        client.send("WORK 1200");
        List<String> lines = micros.stream().map(one -> usesScripts ? "NEST " + one + " 0" : "WORK " + one).toList();
        String seen;
        if (usesMulti) {
            client.send("MULTI");
            lines.forEach(client::send);
            seen = client.ask("EXEC");
        } else {
            seen = client.ask("NEST 0" + micros.stream().map(one -> " " + one).collect(Collectors.joining()));
        }

        assertThat(seen).matches("(\\[|\\]| |1 1200)+");
        long now = 1200 + micros.stream().mapToLong(one -> one).sum() + 1;
        assertThat(client.ask("WORK 1")).as("afterwards").endsWith(" " + now + "]");
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("SRV-3")
    void aBatchReadsTheClockAgainAfterAMillisecondOfWork(@ForAll("durations") List<Integer> micros) {
        long now = 0;
        long lastRead = 0;
        for (int one : micros) {
            now += one;
            Reply reply = server.services.requests().handle(client.session(), Request.of("WORK", "" + one));
            assertThat(reply).isEqualTo(Reply.array(Reply.integer(lastRead / 1000), Reply.integer(now)));
            lastRead = now - lastRead >= 1000 ? now : lastRead;
        }
    }

    @Provide
    Arbitrary<List<Integer>> durations() {
        return Arbitraries.of(1, 999, 2500).list().ofMaxSize(3);
    }

    @Example
    @Law("SRV-3")
    void noKeyExpiresInsideExec() {
        Stream.of("SET k v PX 1", "MULTI", "WORK 5000", "GET k", "PTTL k").forEach(client::send);
        assertThat(client.ask("EXEC")).endsWith(" v 1]");
        assertThat(client.ask("EXISTS k")).isEqualTo("0");
    }

    /// CLIENT KILL TYPE master and DEBUG RELOAD reach code that refreshes the clock, as EVENT does here.
    @Example
    @Law("SRV-3")
    void anEventInsideExecDoesNotMoveTheClock() {
        Stream.of("SET k v PX 1", "MULTI", "WORK 5000", "GET k", "EVENT", "GET k").forEach(client::send);
        assertThat(client.ask("EXEC")).endsWith(" v OK v]");
        Reply nextInBatch = server.services.requests().handle(client.session(), Request.of("GET", "k"));
        assertThat(nextInBatch).isEqualTo(Reply.NULL);
    }

    @Example
    @Law("SRV-3")
    void theClientsServedDuringASlowScriptSeeItsClock() {
        client.send("SET k v PX 1");
        server.time.advance(Duration.ofSeconds(5));
        AtomicReference<EventsWhileBlocked> events = new AtomicReference<>();
        events.set(new EventsWhileBlocked(server.services.clock(),
                () -> events.get().areRunning() && client.ask("PTTL k").equals("1")));

        assertThat(events.get().run()).isTrue();

        assertThat(events.get().areRunning()).isFalse();
        assertThat(client.ask("PTTL k")).isEqualTo("-2");
        assertThat(new EventsWhileBlocked(server.services.clock(), () -> false).run()).isFalse();
    }
}
