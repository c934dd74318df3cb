package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import readis.client.ReplyFormatter;
import readis.protocol.Bytes;
import readis.protocol.InlineWords;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.server.Oracle;
import readis.server.TestServer;
import readis.server.WireClient;

/// Holds the conversation of a [Transcript] with a server that has just started, and compares each reply.
final class TranscriptRunner {

    private static final Pattern VERSION = Pattern.compile("redis_version:(\\d+)\\.(\\d+)");

    private TranscriptRunner() {
    }

    /// Talks to Readis, whose clock is turned by hand. Where it is turned the housekeeping rests, unless a client waits for
    /// its messages: otherwise it would be chance whether it finds an expired key before the next line does.
    static void runOnReadis(Transcript transcript) {
        withReadis(transcript, server -> run(transcript, "Readis", server::connect, server.clock()::advance));
    }

    /// Runs `test` on a new server that is set up for `transcript`.
    static void withReadis(Transcript transcript, Consumer<TestServer> test) {
        boolean rests = transcript.turnsTheClock()
                && transcript.steps().stream().noneMatch(Transcript.Step.Hear.class::isInstance);
        try (TestServer server = TestServer.start("--enable-debug-command", rests ? "yes" : "no")) {
            if (rests) {
                try (WireClient client = server.connect()) {
                    client.call("DEBUG PAUSE-CRON 1");
                }
            }
            test.accept(server);
        }
    }

    /// Talks to a real redis-server, unless the transcript says that it answers otherwise or would need a clock.
    static void runOnOracle(Transcript transcript) {
        if (transcript.turnsTheClock() || transcript.readisOnly() || !Oracle.isThere()) {
            return;
        }
        try (Oracle oracle = Oracle.start()) {
            if (transcript.oldestRedis().isEmpty() || version(oracle) >= number(transcript.oldestRedis().get())) {
                run(transcript, "redis-server", oracle::connect, time -> {
                    throw new IllegalStateException("nobody turns the clock of a real server by " + time);
                });
            }
        } catch (AssertionError different) {
            throw new AssertionError(different.getMessage() + "\nIf Redis 7.2 lacks this command, option or setting, "
                    + "begin the transcript with the line: -- Readis only --", different);
        }
    }

    /// Talks to any server.
    ///
    /// @param server its name, for complaints
    /// @param door makes a new connection
    /// @param clock lets time pass
    static void run(Transcript transcript, String server, Supplier<WireClient> door, Consumer<Duration> clock) {
        Map<Integer, WireClient> clients = new HashMap<>();
        Set<Integer> waiting = new HashSet<>();
        try {
            for (Transcript.Step step : transcript.steps()) {
                switch (step) {
                    case Transcript.Step.Wait(Duration time) -> clock.accept(time);
                    case Transcript.Step.Hear(String place, int client, String message) -> {
                        assertThat(shown(clients.get(client).reply()))
                                .as("%s: what client %d of %s hears", place, client, server).isEqualTo(message);
                        waiting.remove(client);
                    }
                    case Transcript.Step.Ask(String _, int client, String command) -> {
                        clients.computeIfAbsent(client, _ -> door.get()).send(request(command));
                        waiting.add(client);
                        awaitBlocked(waiting.size(), door);
                    }
                    case Transcript.Step.Call(String place, int client, String command, String reply) ->
                            assertThat(shown(clients.computeIfAbsent(client, _ -> door.get()).call(command)))
                                    .as("%s: what %s answers to%n> %s", place, server, command).isEqualTo(reply);
                }
            }
        } finally {
            clients.values().forEach(WireClient::close);
        }
    }

    /// Until the server knows of so many clients who wait: what another client says next comes after their requests.
    static void awaitBlocked(int count, Supplier<WireClient> door) {
        try (WireClient onlooker = door.get()) {
            Pattern blocked = Pattern.compile("blocked_clients:" + count + "\\b");
            await(() -> count + " clients are blocked", () -> blocked.matcher(shown(onlooker.call("INFO clients"))).find());
        }
    }

    private static Request request(String line) {
        return Request.of(InlineWords.split(Bytes.of(line)).orElseThrow());
    }

    private static String shown(Reply reply) {
        return ReplyFormatter.TERMINAL.format(reply).toString().stripTrailing();
    }

    private static int version(Oracle oracle) {
        try (WireClient client = oracle.connect()) {
            Matcher version = VERSION.matcher(shown(client.call("INFO server")));
            assertThat(version.find()).isTrue();
            return number(version.group(1) + "." + version.group(2));
        }
    }

    private static int number(String version) {
        String[] parts = version.split("\\.");
        return 1000 * Integer.parseInt(parts[0]) + Integer.parseInt(parts[1]);
    }
}
