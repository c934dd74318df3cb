package readis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.BeforeTry;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.cluster.ScriptedTarget.Step;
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
    private static final String REFUSAL = "ERR Target instance replied with error: ERR refused ";

    /// One MIGRATE, and how the requests begin that the target refuses.
    record Call(List<String> keys, int database, int timeout, String options, String login, String refused) {

        String line() {
            String key = keys.size() == 1 ? keys.getFirst() : "";
            return "MIGRATE b 1 %s %s %s%s%s%s".formatted(key, database, timeout, options, login,
                    key.isEmpty() ? " KEYS " + String.join(" ", keys) : "");
        }

        String restore(String key) {
            return "RESTORE-ASKING %s %s dump%s".formatted(key, key.equals("x") ? TTL : "0",
                    options.contains("REPLACE") ? " REPLACE" : "");
        }

        boolean isRefused(String request) {
            return request.startsWith(refused);
        }
    }

    /// The model: MIGRATE sends AUTH, SELECT and one RESTORE-ASKING per key, and deletes the keys that the target accepts.
    /// Unlike Redis, it sends a repeated key only once. `selected` is the target's database, or -1 if that is unknown.
    record Prediction(List<String> sent, String reply, List<String> moved, int selected) {

        static Prediction of(Call call, int selected) {
            List<String> present = call.keys().stream().distinct().filter(key -> !key.equals("gone")).toList();
            if (present.isEmpty()) {
                return new Prediction(List.of(), "NOKEY", List.of(), selected);
            }
            List<String> preamble = Stream.of(call.login().strip().replace("AUTH2", "AUTH"),
                    selected == call.database() ? "" : "SELECT " + call.database()).filter(line -> !line.isEmpty()).toList();
            List<String> sent = Stream.concat(preamble.stream(), present.stream().map(call::restore)).toList();
            boolean keepsAll = call.options().contains("COPY") || preamble.stream().anyMatch(call::isRefused);
            List<String> moved = present.stream().filter(key -> !keepsAll && !call.isRefused(call.restore(key))).toList();
            return sent.stream().filter(call::isRefused).findFirst()
                    .map(refused -> new Prediction(sent, REFUSAL + refused.split(" ", 2)[0], moved, -1))
                    .orElse(new Prediction(sent, "OK", moved, call.database()));
        }
    }

    private ScriptedNode node;
    private ScriptedTarget target;
    private final List<Request> effects = new ArrayList<>();
    private final List<String> events = new ArrayList<>();

    @BeforeTry
    void start() {
        node = new ScriptedNode("a", Topology.of("a master - 1"));
        target = new ScriptedTarget();
        node.migrationPool = target;
        node.keyspace.effects().listen(unit -> unit.forEach(effect -> effects.add(effect.request())));
        node.keyspace.listen(event -> events.add(event.name() + " " + event.key().toLatin1()));
    }

    /// The calls share a connection, so each meets what the earlier ones have left, also after a refusal.
    @Property(tries = 300)
    @Law("CLU-3")
    void aKeyLeavesExactlyIfTheTargetHasAcceptedIt(@ForAll("calls") List<Call> calls) {
        int selected = -1;
        for (Call call : calls) {
            target.refused = call.refused();
            target.timeout = 0;
            Prediction expected = Prediction.of(call, selected);
            assertThat(migrate(call.line())).as(call.line()).isEqualTo(expected.reply());
            assertThat(target.received).as("what %s sends", call.line()).isEqualTo(expected.sent());
            assertThat(target.timeout).as("the timeout of %s", call.line())
                    .isEqualTo(expected.sent().isEmpty() ? 0 : call.timeout() > 0 ? call.timeout() : 1000);
            assertKeysHaveLeft(expected.moved());
            selected = expected.selected();
            Statistics.collect(expected.reply().equals("OK") || expected.moved().isEmpty() ? "all or none" : "some moved");
        }
        Statistics.coverage(coverage -> coverage.check("some moved").count(count -> count > 10));
    }

    /// A password may look like an option.
    @Provide
    Arbitrary<List<Call>> calls() {
        return Combinators.combine(Arbitraries.of("x", BINARY, "gone").list().ofMinSize(1).ofMaxSize(4),
                Arbitraries.of(0, 1), Arbitraries.of(-1, 0, 1, Integer.MAX_VALUE),
                Arbitraries.of("", " COPY", " REPLACE", " REPLACE COPY"),
                Arbitraries.of("", " AUTH p\u00ffw", " AUTH COPY", " AUTH2 ann REPLACE"),
                Arbitraries.of("nothing", "AUTH", "SELECT", "RESTORE-ASKING x", "RESTORE-ASKING y"))
                .as(Call::new).list().ofMinSize(1).ofMaxSize(8).withSizeDistribution(RandomDistribution.uniform());
    }

    /// TAG is a module's command, which follows each accepted key. If the target refuses it, the keys are deleted there.
    @Property
    @Law("CLU-3")
    void aKeyStaysIfTheTargetRefusesItsModuleData(@ForAll("moduleRefusals") String refused, @ForAll boolean lacksModule,
            @ForAll boolean copies) {
        node.moduleData.add(Request.of("TAG"));
        target.refused = refused;
        boolean isTagUnknown = refused.equals("TAG") && lacksModule;
        target.refusal = isTagUnknown ? "ERR unknown command " : target.refusal;
        String reply = migrate("MIGRATE b 1  0 0 %sAUTH pw KEYS x %s".formatted(copies ? "COPY " : "", BINARY));

        boolean isXRefused = refused.endsWith("x");
        String cleanup = refused.equals("TAG") ? ", AUTH pw, SELECT 0, ASKING, DEL x, ASKING, DEL " + BINARY : "";
        assertThat(String.join(", ", target.received)).as("what MIGRATE sends")
                .endsWith("dump, AUTH pw, " + (isXRefused ? "SELECT 0" : "ASKING, TAG") + ", ASKING, TAG" + cleanup);
        boolean isOk = refused.equals("nothing");
        assertThat(reply).endsWith(isOk ? "OK" : isTagUnknown ? "TAGDEL" : REFUSAL + refused.split(" ", 2)[0]);
        List<String> arrived = isOk ? List.of("x", BINARY) : isXRefused ? List.of(BINARY) : List.of();
        assertKeysHaveLeft(copies ? List.of() : arrived);
    }

    @Provide
    Arbitrary<String> moduleRefusals() {
        return Arbitraries.of("nothing", "RESTORE-ASKING x", "TAG");
    }

    /// A cached connection may be stale, so one that closes before the first key's reply gets a second try.
    @Property
    @Law("CLU-5")
    void aBrokenConnectionDeletesOnlyTheAcknowledgedKeys(@ForAll Step step, @ForAll boolean timesOut,
            @ForAll @IntRange(min = 1, max = 2) int failures) {
        target.failingStep = step;
        target.failures = failures;
        target.failure = timesOut ? new MigrationPool.TimedOutException() : new IOException();
        boolean recovers = step != Step.CONNECTING && step != Step.REPLY_TO_SECOND_KEY && !timesOut && failures == 1;
        String action = switch (step) {
            case CONNECTING -> "connecting to the client";
            case SENDING -> "writing to target instance";
            default -> "reading to target instance";
        };
        assertThat(migrate("MIGRATE b 1  0 0 KEYS x " + BINARY))
                .isEqualTo(recovers ? "OK" : "IOERR error or timeout " + action);
        assertKeysHaveLeft(recovers ? List.of("x", BINARY) : step == Step.REPLY_TO_SECOND_KEY ? List.of("x") : List.of());
        assertThat(target.hasBeenClosed).as("whether the broken connection is closed").isEqualTo(step != Step.CONNECTING);
    }

    /// Redis reports the refusal, which hides that the second key may now be on both servers.
    @Example
    void aBrokenConnectionIsReportedEvenAfterARefusal() {
        target.refused = "RESTORE-ASKING x";
        target.failingStep = Step.REPLY_TO_SECOND_KEY;
        target.failures = 1;
        assertThat(migrate("MIGRATE b 1  0 0 KEYS x " + BINARY)).startsWith("IOERR");
        assertKeysHaveLeft(List.of());
    }

    @Example
    void anInvalidCallSendsNothing() {
        for (String options : List.of("AUTH", "AUTH2 ann", "MOVE", "KEYS y")) {
            assertThat(migrate("MIGRATE b 1 x 0 0 " + options)).as(options).startsWith("ERR");
            assertThat(target.received).isEmpty();
        }
    }

    /// Creates both keys, and then records only what this MIGRATE does.
    private String migrate(String line) {
        call("SET x 1 PX " + TTL);
        call("SET " + BINARY + " 1");
        List.of(events, effects, target.received).forEach(List::clear);
        return call(line);
    }

    private void assertKeysHaveLeft(List<String> moved) {
        assertThat(events).filteredOn(event -> event.startsWith("del")).as("the deletions on the source")
                .isEqualTo(moved.stream().map(key -> "del " + key).toList());
        assertThat(effects).as("for replicas and the AOF")
                .isEqualTo(moved.isEmpty() ? List.of() : List.of(request("DEL " + String.join(" ", moved))));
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
