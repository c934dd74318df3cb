package readis.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.Tuple;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.statistics.Statistics;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.command.InfoPage;

/// WATCH on every state of a key, followed by every pair of things that can happen to it.
class WatchProperties {

    /// Missing, persistent, with a TTL, and expired but not yet deleted: 2 ms pass after the setup.
    private static final List<List<Step>> STATES =
            List.of(List.of(), Step.of(2, "SET a x"), Step.of(2, "SET a x PX 3"), Step.of(2, "SET a x PX 1"));
    private static final List<Step> TIME_PASSES = List.of(new Step.Pass(2));
    private static final List<Step> EVENTS = Step.join(List.of(TIME_PASSES, List.of(Step.Event.values()),
            Step.of(1, "WATCH a"), Step.of(2, "GET a", "SET a x", "SET a x PX 1", "SET b x", "DEL a", "FLUSHDB", "FLUSHALL",
                    "SWAPDB 0 1", "SWAPDB 1 0", "SELECT 1")));

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("TRX-4")
    void execAgreesWithTheModel(@ForAll("scenarios") List<Step> steps) {
        ModelComparison.compareExec(steps);
    }

    /// The key `a` of database 1 has a state too, which SWAPDB brings into the watched database.
    @Provide
    Arbitrary<List<Step>> scenarios() {
        Arbitrary<List<Step>> states = Arbitraries.of(STATES);
        return Combinators.combine(states, states, Arbitraries.of(EVENTS).list().ofMaxSize(2))
                .as((swappedIn, watched, events) -> Step.join(List.of(inDatabase1(swappedIn), watched, TIME_PASSES,
                        Step.of(1, "WATCH a"), events, Step.of(1, "MULTI", "EXEC"))));
    }

    private static List<Step> inDatabase1(List<Step> steps) {
        return steps.isEmpty() ? steps : Step.join(List.of(Step.of(2, "SELECT 1"), steps, Step.of(2, "SELECT 0")));
    }

    /// The watcher and the other client are each in one of three databases. A command that fails changes nothing.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("TRX-4")
    void onlyAChangeInTheWatchedDatabaseAborts(@ForAll @IntRange(max = 2) int watched, @ForAll @IntRange(max = 2) int other,
            @ForAll boolean exists, @ForAll("commandsOnDatabases") String command) {
        Parlour server = Parlour.withStrings();
        server.ask(2, "SELECT " + other);
        server.ask(2, exists ? "SET a x" : "DEL a");
        server.ask(1, "SELECT " + watched);
        server.ask(1, "WATCH a");
        server.ask(2, command);
        server.ask(1, "MULTI");

        Set<Integer> changed = !exists ? Set.of() : switch (command) {
            case "FLUSHDB", "FLUSHALL" -> Set.of(other);
            case "SWAPDB 1 2", "SWAPDB 2 1" -> other == 0 ? Set.of() : Set.of(1, 2);
            case "MOVE a 1" -> other == 1 ? Set.of() : Set.of(other, 1);
            case "COPY a a DB 1" -> other == 1 ? Set.of() : Set.of(1);
            default -> Set.of();
        };
        assertThat(server.ask(1, "EXEC")).isEqualTo(changed.contains(watched) ? Reply.NULL_ARRAY : Reply.EMPTY_ARRAY);
    }

    @Provide
    Arbitrary<String> commandsOnDatabases() {
        return Arbitraries.of("FLUSHDB", "FLUSHALL", "SWAPDB 1 2", "SWAPDB 2 1", "MOVE a 1", "COPY a a DB 1", "SWAPDB 1 1",
                "SWAPDB 1 99", "MOVE a 99", "FLUSHALL x");
    }

    /// Adds a second watcher, several watched keys and databases, the client's own writes, and events after MULTI.
    @Property(tries = 2000)
    @Law("TRX-4")
    void eachWatcherIsJudgedByItsOwnKeys(@ForAll("twoWatchers") List<Step> steps) {
        List<String> replies = ModelComparison.compareExec(steps);
        long aborted = replies.stream().filter(reply -> reply.endsWith("aborted")).count();
        Statistics.label("aborted transactions").collect(aborted).coverage(seen ->
                List.of(0L, 1L, 2L).forEach(count -> seen.check(count).percentage(share -> share > 2)));
    }

    @Provide
    Arbitrary<List<Step>> twoWatchers() {
        Arbitrary<Step> setup = Arbitraries.of(Step.join(List.of(TIME_PASSES,
                Step.of(1, "SELECT 1", "SET a x", "SET a x PX 1", "SET a x PX 3", "SET b x PX 1"), Step.of(2, "SELECT 1"))));
        Arbitrary<Step> watches = Combinators.combine(Arbitraries.of(1, 3), Arbitraries.of("a", "b", "a b", "b c a"))
                .as((client, keys) -> new Step.Ask(client, "WATCH " + keys));
        Arbitrary<Step> others = Arbitraries.of(Step.join(List.of(List.of(new Step.Leave(3)), Step.of(3, "UNWATCH"),
                Step.of(1, "UNWATCH", "SELECT 1", "SET a x", "MULTI", "EXEC", "DISCARD", "RESET", "SWAPDB 0 0"))));
        Arbitrary<Step> events = Arbitraries.frequencyOf(Tuple.of(4, Arbitraries.of(EVENTS)), Tuple.of(2, others),
                Tuple.of(1, watches), Tuple.of(1, Arbitraries.of(TIME_PASSES)));
        return Combinators.combine(List.of(upTo(6, setup), upTo(4, watches), upTo(5, events),
                Arbitraries.just(Step.of(1, "MULTI")), upTo(2, events), Arbitraries.just(Step.of(1, "EXEC")),
                Arbitraries.of(List.of(List.<Step>of(), Step.of(3, "MULTI", "EXEC"))))).as(Step::join).withoutEdgeCases();
    }

    private static Arbitrary<List<Step>> upTo(int size, Arbitrary<Step> steps) {
        return steps.list().ofMaxSize(size).withSizeDistribution(RandomDistribution.uniform());
    }

    /// A client whose watched key has changed is bound to fail, so it holds no watch and accepts no new one.
    @Property(tries = 100)
    @Law("TRX-7")
    void infoAndMemoryCountTheWatchesThatCanStillMatter(@ForAll("steps") List<Step> steps) {
        Parlour server = new Parlour();
        Map<Integer, Set<String>> watched = Map.of(1, new HashSet<>(), 2, new HashSet<>(), 3, new HashSet<>());
        Set<Integer> dirty = new HashSet<>();
        for (Step step : steps) {
            Step.Ask ask = (Step.Ask) step;
            server.ask(ask.client(), ask.line());
            List<String> words = List.of(ask.line().split(" "));
            if (words.getFirst().equals("UNWATCH")) {
                watched.get(ask.client()).clear();
                dirty.remove(ask.client());
            } else if (words.getFirst().equals("WATCH")) {
                watched.get(ask.client()).addAll(words.subList(1, words.size()));
            } else {
                watched.keySet().stream().filter(client -> watched.get(client).contains(words.get(1))).forEach(dirty::add);
            }
            dirty.forEach(client -> watched.get(client).clear());

            InfoPage page = new InfoPage();
            server.transactions().report(page);
            assertThat(page.sections().get("Clients")).as("INFO right after %s", step).contains(
                    entry("watching_clients", "" + watched.values().stream().filter(keys -> !keys.isEmpty()).count()),
                    entry("total_watched_keys", "" + watched.values().stream().flatMap(Set::stream).distinct().count()));
            watched.forEach((client, keys) -> {
                assertThat(server.transactions().watchedBytes(server.session(client))).isEqualTo(64L * keys.size());
                assertThat(server.transactions().isOutdated(server.session(client))).isEqualTo(dirty.contains(client));
            });
        }
    }

    @Provide
    Arbitrary<List<Step>> steps() {
        return Step.asks(Arbitraries.of("WATCH a", "WATCH b a", "WATCH c", "UNWATCH", "INCR a", "INCR b")).list()
                .ofMaxSize(12);
    }
}
