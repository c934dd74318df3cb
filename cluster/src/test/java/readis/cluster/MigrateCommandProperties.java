package readis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.ReplyText;
import readis.protocol.Request;

/// MIGRATE's options, against a [ScriptedTarget]: what the source sends, what it replies, and which keys it keeps.
@StatisticsReport(onFailureOnly = true)
class MigrateCommandProperties {

    /// The source has `x`, with a TTL, and this key, which is not valid UTF-8. It lacks `gone`.
    private static final String BINARY = "y\u00ffy";
    private static final String TTL = "5000000000";

    /// @param refused how the requests begin that the target refuses
    record Call(List<String> keys, int database, int timeout, String options, String login, String refused) {

        String line() {
            String key = keys.size() == 1 ? keys.getFirst() : "";
            return "MIGRATE b 1 %s %s %s%s%s%s".formatted(key, database, timeout, options, login,
                    key.isEmpty() ? " KEYS " + String.join(" ", keys) : "");
        }
    }

    private ScriptedNode node;
    private ScriptedTarget target;
    /// The model: the requests that the target should receive, and the database that it is known to have selected.
    private final List<String> pipeline = new ArrayList<>();
    private int selected;

    /// The calls share a connection, so each meets what the earlier ones have left, also after a refusal.
    @Property(tries = 300)
    @Law("CLU-3")
    void aKeyLeavesExactlyIfTheTargetHasAcceptedIt(@ForAll("calls") List<Call> calls, @ForAll boolean hasModuleData,
            @ForAll boolean targetHasModule) {
        start();
        target.hasModule = targetHasModule;
        node.moduleData.addAll(hasModuleData ? List.of(Request.of("TAG")) : List.of());
        List<Request> effects = new ArrayList<>();
        node.keyspace.effects().listen(unit -> unit.forEach(effect -> effects.add(effect.request())));
        List<String> events = new ArrayList<>();
        node.keyspace.listen(event -> events.add(event.name() + " " + event.key().toLatin1()));
        for (Call call : calls) {
            createKeys();
            events.clear();
            effects.clear();
            pipeline.clear();
            target.received.clear();
            target.refused = call.refused();

            List<String> present = call.keys().stream().filter(key -> !key.equals("gone")).toList();
            List<String> refusals = expect(call, present.stream().map(key -> restore(call, key)).toList());
            boolean isPreambleRefused = refusals.contains("AUTH") || refusals.contains("SELECT");
            List<String> accepted = present.stream()
                    .filter(key -> !isPreambleRefused && !restore(call, key).startsWith(call.refused())).toList();
            List<String> moduleRefusals = expect(call, accepted.stream().filter(_ -> hasModuleData)
                    .flatMap(_ -> Stream.of("ASKING", "TAG")).toList());
            moduleRefusals.removeIf(command -> command.equals("TAG") && !targetHasModule);
            refusals.addAll(moduleRefusals);
            List<String> moved = call.options().contains("COPY") || !moduleRefusals.isEmpty() ? List.of() : accepted;

            assertThat(call(call.line())).as(call.line()).isEqualTo(present.isEmpty() ? "NOKEY" : refusals.isEmpty() ? "OK"
                    : "ERR Target instance replied with error: ERR refused " + refusals.getFirst());
            assertThat(target.received).as("what %s sends", call.line()).isEqualTo(pipeline);
            assertThat(present.isEmpty() || target.timeout == (call.timeout() > 0 ? call.timeout() : 1000))
                    .as("whether %s is the timeout of %s", target.timeout, call.line()).isTrue();
            assertKeysHaveLeft(moved);
            assertThat(events).filteredOn(event -> event.startsWith("del"))
                    .isEqualTo(moved.stream().map(key -> "del " + key).toList());
            assertThat(effects).as("for replicas and the AOF")
                    .isEqualTo(moved.isEmpty() ? List.of() : List.of(request("DEL " + String.join(" ", moved))));
            Statistics.collect(!refusals.isEmpty(), !moved.isEmpty());
        }
        Statistics.coverage(coverage -> coverage.check(true, true).count(count -> count > 10));
    }

    private static String restore(Call call, String key) {
        return "RESTORE-ASKING %s %s dump%s".formatted(key, key.equals("x") ? TTL : "0",
                call.options().contains("REPLACE") ? " REPLACE" : "");
    }

    /// Adds the commands and their preamble to the expected pipeline, and returns the names of those that will be refused.
    private List<String> expect(Call call, List<String> commands) {
        List<String> requests = new ArrayList<>(commands);
        if (commands.isEmpty()) {
            return requests;
        }
        if (selected != call.database()) {
            requests.addFirst("SELECT " + call.database());
        }
        if (!call.login().isEmpty()) {
            requests.addFirst(call.login().strip().replace("AUTH2", "AUTH"));
        }
        pipeline.addAll(requests);
        requests.removeIf(request -> !request.startsWith(call.refused()) && (target.hasModule || !request.equals("TAG")));
        requests.replaceAll(request -> request.split(" ", 2)[0]);
        selected = requests.isEmpty() ? call.database() : -1;
        return requests;
    }

    /// A password may look like an option.
    @Provide
    Arbitrary<List<Call>> calls() {
        return Combinators.combine(Arbitraries.of("x", BINARY, "gone").list().uniqueElements().ofMinSize(1).ofMaxSize(3),
                Arbitraries.of(0, 1), Arbitraries.of(-1, 0, 1, Integer.MAX_VALUE),
                Arbitraries.of("", " COPY", " REPLACE", " REPLACE COPY"),
                Arbitraries.of("", " AUTH p\u00ffw", " AUTH COPY", " AUTH2 ann REPLACE"),
                Arbitraries.of("nothing", "AUTH", "SELECT", "RESTORE-ASKING x", "RESTORE-ASKING y", "TAG"))
                .as(Call::new).list().ofMinSize(1).ofMaxSize(5);
    }

    /// The replies are to SELECT and two keys. A cached connection may be stale, so one that closes early gets a second try.
    @Property
    @Law("CLU-5")
    void aBrokenConnectionDeletesOnlyTheAcknowledgedKeys(@ForAll @IntRange(max = 2) int replies, @ForAll boolean timesOut) {
        start();
        createKeys();
        target.repliesUntilFailure = replies;
        target.failure = timesOut ? new MigrationPool.TimedOutException() : new IOException();
        boolean isRetried = !timesOut && replies < 2;
        assertThat(call("MIGRATE b 1  0 0 KEYS x " + BINARY))
                .isEqualTo(isRetried ? "OK" : "IOERR error or timeout reading to target instance");
        assertKeysHaveLeft(isRetried ? List.of("x", BINARY) : replies == 2 ? List.of("x") : List.of());
        assertThat(target.hasBeenClosed).as("whether the broken connection is closed").isTrue();
    }

    private void start() {
        node = new ScriptedNode("a", Topology.of("a master - 1"));
        target = new ScriptedTarget();
        node.migrationPool = target;
        selected = -1;
    }

    private void createKeys() {
        call("SET x 1 PX " + TTL);
        call("SET " + BINARY + " 1");
    }

    private void assertKeysHaveLeft(List<String> moved) {
        assertThat(Stream.of("x", BINARY).filter(key -> call("EXISTS " + key).equals("0")).toList())
                .as("the keys that the source has deleted").hasSameElementsAs(moved);
    }

    private String call(String line) {
        String reply = ReplyText.of(node.reply(request(line)));
        node.keyspace.effects().handOut();
        return reply;
    }

    private static Request request(String line) {
        return Request.of(Stream.of(line.split(" ", -1)).map(Bytes::ofLatin1).toList());
    }
}
