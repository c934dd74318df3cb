package readis.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.command.InfoPage;

/// WATCH on every state of a key, followed by every pair of things that can happen to it.
class WatchProperties {

    /// Missing, persistent, with a TTL, and expired but not yet deleted: 2 ms pass after the setup.
    private static final List<String> STATES = List.of("DEL a", "SET a x", "SET a x PX 3", "SET a x PX 1");
    private static final List<String> EVENTS =
            List.of("GET a", "SET a x", "SET a x PX 1", "SET b x", "DEL a", "FLUSHDB", "SWAPDB 0 1", "SWAPDB 1 0",
                    "SELECT 1", "(2 ms)");

    /// The key `a` of database 1 has a state too, which SWAPDB brings into the watched database.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("TRX-4")
    void execAgreesWithTheModel(@ForAll("states") String watched, @ForAll("states") String swappedIn) {
        for (String first : EVENTS) {
            for (String second : EVENTS) {
                compare(List.of("SELECT 1", swappedIn, "SELECT 0", watched, "(2 ms)", "WATCH a", first, second,
                        "MULTI", "EXEC"));
            }
        }
    }

    private static void compare(List<String> lines) {
        Parlour server = new Parlour();
        TransactionModel model = new TransactionModel();
        for (String line : lines) {
            int client = line.matches("WATCH a|MULTI|EXEC") ? 1 : 2;
            if (line.equals("(2 ms)")) {
                server.pass(2);
                model.pass(2);
            } else {
                assertThat(server.ask(client, line)).as("%s in %s", line, lines).isEqualTo(model.ask(client, line));
            }
        }
    }

    @Provide
    Arbitrary<String> states() {
        return Arbitraries.of(STATES);
    }

    @Example
    @Law("TRX-4")
    void aSecondWatchDoesNotHideAnExpiry() {
        Parlour server = new Parlour();
        server.ask(1, "SET a x PX 1");
        server.ask(1, "WATCH a");
        server.pass(2);
        server.ask(1, "WATCH a");
        server.ask(1, "MULTI");
        assertThat(server.ask(1, "EXEC")).isEqualTo(Reply.NULL_ARRAY);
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
            assertThat(page.sections().get("Clients")).containsOnly(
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
