package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.statistics.StatisticsReport;
import readis.client.ModelRepl.Disruption;
import readis.client.ModelSession.Execution;
import readis.laws.Law;
import readis.protocol.Reply;

/// The user changes the login, the database and the protocol, while one connection after another ends. The model is a
/// session that gets the same lines, and is never disrupted.
@StatisticsReport(onFailureOnly = true)
class RestoredStateProperties {

    static final List<String> CHANGES = List.of("SELECT 1", "select 2", "SELECT 99", "NSUSE shop", "RESET",
            "AUTH ann ann-pw", "auth default-pw", "AUTH bob wrong", "HELLO", "HELLO 2", "hello 3", "HELLO 3 AUTH bob wrong",
            "hello 2 auth bob bob-pw SETNAME x", "HELLO 3 SETNAME x AUTH eve eve-pw");
    /// Ways to type a change. In the last two, EXEC aborts.
    static final List<String> FORMS = List.of("CHANGE", "XRAY CHANGE", "multi;PING;CHANGE;exec",
            "MULTI;CHANGE;SELECT 0;EXEC", "MULTI;WATCH a;MULTI;CHANGE;EXEC", "MULTI;CHANGE;DISCARD",
            "MULTI;CHANGE;XRAY PING;EXEC", "WATCH a;INCR a;MULTI;CHANGE;EXEC");

    /// @param refused the commands that the server refuses from the disruptions on
    record Round(List<String> lines, Set<String> refused, List<Disruption> disruptions) {
    }

    private ModelRepl repl;
    private ModelSession model;

    @Property(tries = 400)
    @Law("CLI-12")
    void aCommandRunsAsIfTheConnectionHadLasted(@ForAll boolean hasOptions, @ForAll("rounds") List<Round> rounds) {
        start(hasOptions);
        for (Round round : rounds) {
            play(round);
            assertThat(repl.type("DEL k")).containsExactly(model.executionOf("DEL k"));
        }
    }

    @Property(tries = 400)
    @Law("CLI-8")
    void aCommandIsSentExactlyIfItHasItsUserAndDatabase(@ForAll boolean hasOptions,
            @ForAll("roundsWithRefusals") List<Round> rounds) {
        start(hasOptions);
        for (Round round : rounds) {
            play(round);
            List<Execution> executed = repl.type("DEL k");
            boolean isAsRequested = repl.session().executionOf("DEL k").scope().equals(model.executionOf("DEL k").scope());
            Inputs.cover("the connection lacks something", !isAsRequested);
            assertThat(executed).hasSize(isAsRequested ? 1 : 0);
        }
    }

    @Property(tries = 100)
    @Law("CLI-4")
    void thePromptShowsTheDatabaseOfTheNewConnection(@ForAll("roundsWithRefusals") List<Round> rounds) {
        start(true);
        for (Round round : rounds) {
            play(round);
            String database = repl.type("PING").getFirst().database();
            String number = database.equals("shop") ? Integer.toString(ModelSession.NAMESPACE_NUMBER) : database;
            String afterTheAddress = repl.prompt().replaceFirst(".*:\\d+", "");
            assertThat(afterTheAddress).isEqualTo(number.equals("0") ? "> " : "[" + number + "]> ");
        }
    }

    /// EXEC's array has one item per request, but SUBSCRIBE yields one per channel. The other results follow the array.
    @Property
    @Law("CLI-12")
    void aSelectAfterAQueuedSubscribeIsRestored(@ForAll @IntRange(min = 1, max = 3) int channels) {
        Reply confirmation = Reply.array(Reply.bulk("subscribe"), Reply.bulk("a"), Reply.integer(1));
        List<Reply> results = new ArrayList<>(Collections.nCopies(channels, confirmation));
        results.add(Reply.OK);
        int queuedRequests = 2;
        List<Reply> replies = new ArrayList<>();
        replies.add(new Reply.Array(results.subList(0, queuedRequests)));
        replies.addAll(results.subList(queuedRequests, results.size()));
        ScriptedServer server = new ScriptedServer(line -> switch (line) {
            case "SELECT 1", "MULTI" -> List.of(Reply.OK);
            case "EXEC" -> replies;
            default -> List.of(Reply.simple("QUEUED"));
        });
        try (ReplSession session = OurClient.repl(server, ReplyFormatter.RAW)) {
            List.of("SELECT 1", "MULTI", "SUBSCRIBE" + " a".repeat(channels), "SELECT 2", "EXEC").forEach(session::run);
            session.connect();
        }
        assertThat(server.heard()).endsWith("EXEC", "SELECT 2");
    }

    private void start(boolean hasOptions) {
        repl = new ModelRepl(hasOptions ? "--user joe -a joe-pw -n 5 -3" : "");
        model = new ModelSession(repl.refusedCommands, _ -> { });
        if (hasOptions) {
            List.of("AUTH joe joe-pw", "SELECT 5", "HELLO 3").forEach(model::answer);
        }
    }

    private void play(Round round) {
        round.lines().forEach(repl::type);
        round.lines().forEach(model::answer);
        repl.refusedCommands.clear();
        repl.refusedCommands.addAll(round.refused());
        round.disruptions().forEach(repl::disrupt);
    }

    @Provide
    Arbitrary<List<Round>> rounds() {
        Arbitrary<List<String>> lines = Combinators.combine(Arbitraries.of(FORMS), Arbitraries.of(CHANGES))
                .as((form, change) -> List.of(form.replace("CHANGE", change).split(";", -1)));
        return roundsOf(lines, Arbitraries.just(Set.of()));
    }

    @Provide
    Arbitrary<List<Round>> roundsWithRefusals() {
        return roundsOf(Arbitraries.of(CHANGES).list().ofMaxSize(2), Arbitraries.subsetOf("AUTH", "SELECT", "NSUSE"));
    }

    private static Arbitrary<List<Round>> roundsOf(Arbitrary<List<String>> lines, Arbitrary<Set<String>> refused) {
        return Combinators.combine(lines, refused, Arbitraries.of(Disruption.class).list().ofMaxSize(2)).as(Round::new)
                .list().ofMinSize(1).ofMaxSize(8).withoutEdgeCases();
    }
}
