package readis.server.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.server.SteppedServer;
import readis.storage.Combinations;
import readis.storage.Effect;

/// Which requests wait under CLIENT PAUSE. Their replies are compared with those of a twin that is not paused.
class PausedRequestProperties {

    private static final List<String> KEYS = List.of("a", "b", "c");
    /// The commands that a write pause covers although they are not flagged as writes: they may reach the replicas.
    private static final Set<String> MAY_REPLICATE = Set.of("eval", "evalsha", "fcall", "pfcount", "publish", "spublish");
    private static final String REMEDY = "if it is a new command with the flag MAY_REPLICATE, add it to that set here";

    /// Sends each command of the table from a client of its own.
    @Property
    @Law("SRV-8")
    void aCommandWaitsExactlyIfThePauseCoversIt(@ForAll ClientPause.Scope scope) {
        SteppedServer server = SteppedServer.started();
        server.run("CLIENT PAUSE 10 " + scope);
        for (Command command : commandsOf(server)) {
            boolean isCovered = scope == ClientPause.Scope.ALL || mayWrite(command);
            // An administrative command that runs could end the pause, or the server.
            if (isCovered || !command.has(CommandFlag.ADMIN)) {
                TestClient client = server.connect();
                client.send(requestFor(command));
                assertThat(isPostponed(client)).as("%s waits; %s", command.fullName(), REMEDY).isEqualTo(isCovered);
                client.close();
            }
        }
    }

    /// Queues each command of the table before the pause, with a read before or after it.
    @Property
    @Law("SRV-8")
    void execWaitsForAWritePauseExactlyIfAQueuedCommandWould(@ForAll boolean isReadFirst) {
        SteppedServer server = SteppedServer.started();
        List<Command> queueable = commandsOf(server).stream()
                .filter(command -> !command.has(CommandFlag.ADMIN) && !command.has(CommandFlag.NO_MULTI)
                        && !command.group().equals("transactions") && !command.name().equals("quit")).toList();
        for (Command command : queueable) {
            TestClient client = server.connect();
            List<String> requests = List.of("GET k", requestFor(command));
            client.send("MULTI");
            (isReadFirst ? requests : requests.reversed()).forEach(client::send);
            server.run("CLIENT PAUSE 10 WRITE");

            client.send("EXEC");
            assertThat(isPostponed(client)).as("EXEC of %s waits; %s", command.fullName(), REMEDY)
                    .isEqualTo(mayWrite(command));
            server.advance(10);
            assertThat(isPostponed(client)).as("EXEC of %s waits after the pause", command.fullName()).isFalse();
            client.close();
        }
    }

    /// All commands and subcommands. Those that are disabled by default are enabled, so that they reach the pause.
    private static List<Command> commandsOf(SteppedServer server) {
        server.configure("enable-debug-command yes", "enable-module-command yes", "enable-xray-command yes");
        return server.table().all().filter(command -> command.handler().isPresent()).toList();
    }

    private static boolean mayWrite(Command command) {
        return command.has(CommandFlag.WRITE) || MAY_REPLICATE.contains(command.fullName());
    }

    /// The shortest request that has the command's arity. A pause applies before the arguments are parsed.
    private static String requestFor(Command command) {
        List<String> words = new ArrayList<>(List.of(command.fullName().split("\\|", -1)));
        while (!command.accepts(words.size())) {
            words.add("0");
        }
        return String.join(" ", words);
    }

    private static boolean isPostponed(TestClient client) {
        return client.client().state().isPostponed();
    }

    @Property(tries = 100)
    @Law("SRV-8")
    void postponedRequestsRunInTheirOrderOfArrival(@ForAll @Size(max = 5) List<Boolean> writes, @ForAll boolean pausesAll,
            @ForAll boolean unpauses) {
        SteppedServer server = new SteppedServer();
        TestClient admin = server.connect();
        TestClient twin = new SteppedServer().connect();
        List<TestClient> clients = writes.stream().map(_ -> server.connect()).toList().reversed();
        admin.send("CLIENT PAUSE 10" + (pausesAll ? "" : " write"));
        Map<TestClient, Reply> postponed = new HashMap<>();
        for (int i = 0; i < writes.size(); i++) {
            String line = writes.get(i) ? "INCR n" : "EXISTS n";
            boolean waits = pausesAll || writes.get(i);
            assertThat(clients.get(i).send(line)).isEqualTo(waits ? Reply.NONE : Reply.integer(0));
            if (waits) {
                postponed.put(clients.get(i), twin.send(line));
            }
        }
        server.advance(9);
        assertThat(server.info("blocked_clients")).isEqualTo("" + postponed.size());

        if (unpauses && !pausesAll) {
            assertThat(admin.ask("CLIENT UNPAUSE")).isEqualTo("OK");
        }
        server.advance(unpauses && !pausesAll ? 0 : 1);

        postponed.forEach((client, reply) -> assertThat(client.takeReceived()).containsExactly(reply));
        assertThat(server.info("blocked_clients")).isEqualTo("0");
    }

    @Property(tries = 100)
    @Law("SRV-11")
    void aKeyThatExpiresDuringAPauseIsHiddenAndDeletedLater(@ForAll @Size(3) List<@IntRange(min = 1, max = 8) Integer> ttls,
            @ForAll("reads") List<String> reads) {
        SteppedServer server = new SteppedServer();
        SteppedServer twin = new SteppedServer();
        TestClient client = server.connect();
        TestClient twinClient = twin.connect();
        for (int i = 0; i < KEYS.size(); i++) {
            String line = "SET %s x PX %s".formatted(KEYS.get(i), ttls.get(i));
            assertThat(client.send(line)).isEqualTo(twinClient.send(line));
        }
        List<Effect> effects = new ArrayList<>();
        server.keyspace.effects().listen(effects::addAll);
        client.send("CLIENT PAUSE 100 WRITE");

        for (String read : reads) {
            List.of(server, twin).forEach(one -> one.advance(1));
            server.tick();
            assertThat(client.send(read)).as(read).isEqualTo(twinClient.send(read));
            assertThat(client.ask("DBSIZE")).isEqualTo("3");
            assertThat(effects).isEmpty();
        }

        server.advance(100);
        assertThat(client.ask("EXISTS a b c")).isEqualTo("0");
        assertThat(effects).map(effect -> effect.request().toString()).containsExactly("DEL a", "DEL b", "DEL c");
    }

    @Provide
    Arbitrary<List<String>> reads() {
        return Arbitraries.of(Combinations.of("GET", "EXISTS", "PTTL", "PEXPIRETIME", "TYPE", "STRLEN", "TOUCH", "MGET",
                "OBJECT ENCODING", "KEYS").thenOneOf(KEYS).lines()).list().ofMaxSize(10);
    }

    /// RANDOMKEY cannot delete the expired keys that it draws, so it must not draw forever.
    @Example
    void randomkeyEndsWhenAllKeysHaveExpired() {
        SteppedServer server = new SteppedServer();
        TestClient client = server.connect();
        client.send("SET a x PX 1");
        client.send("CLIENT PAUSE 100 WRITE");
        server.advance(2);
        assertThat(client.ask("RANDOMKEY")).isEqualTo("a");
    }
}
