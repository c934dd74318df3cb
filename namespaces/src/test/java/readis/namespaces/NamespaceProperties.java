package readis.namespaces;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.CommandFlag;
import readis.storage.Database;
import readis.storage.Step;
import readis.storage.StepArbitraries;

/// Invariants of two namespaces under arbitrary key commands.
class NamespaceProperties {

    private static final long MAX_KEYS = 2;
    private static final long MAX_MEMORY = 600;

    @Property(tries = 100)
    @Law("NSP-2")
    @StatisticsReport(onFailureOnly = true)
    void noCommandBringsANamespaceAboveItsLimits(@ForAll("scenarios") List<Step> scenario) {
        boolean wasFull = limitsHold(scenario);
        Statistics.label("a command was refused").collect(wasFull);
        Statistics.label("a command was refused").coverage(full -> full.check(true).percentage(share -> share >= 10));
    }

    /// Returns whether any command was refused. SWAPDB can bring in as many keys as the other namespace allowed.
    private static boolean limitsHold(List<Step> scenario) {
        NamespaceHarness server = serverWith("MAXKEYS %s MAXMEMORY %s".formatted(MAX_KEYS, MAX_MEMORY));
        boolean wasFull = false;
        for (Step step : scenario) {
            boolean isHeavy = server.selected().weight() >= MAX_MEMORY;
            boolean isRefused = server.take(step).filter(Reply.Error.class::isInstance)
                    .filter(error -> ((Reply.Error) error).text().toString().startsWith("NSFULL")).isPresent();
            if (isHeavy && step instanceof Step.Ask(Request request) && needsMemory(server, request)) {
                assertThat(isRefused).as("%s of %s", step, scenario).isTrue();
            }
            wasFull |= isRefused;
            for (Database database : server.keyspace().databases().subList(0, 2)) {
                assertThat(database.size()).as("%s of %s", step, scenario).isLessThanOrEqualTo((int) MAX_KEYS);
            }
        }
        return wasFull;
    }

    private static NamespaceHarness serverWith(String limits) {
        NamespaceHarness server = new NamespaceHarness(new Namespaces());
        server.ask("NSCREATE zero DB 0 " + limits);
        server.ask("NSCREATE one DB 1 " + limits);
        return server;
    }

    private static boolean needsMemory(NamespaceHarness server, Request request) {
        return server.command(request).filter(command -> command.accepts(request.size()))
                .filter(command -> command.has(CommandFlag.DENYOOM)).isPresent();
    }

    @Property(tries = 100)
    @Law("NSP-3")
    void whatIsWrittenHasADeadline(@ForAll("scenarios") List<Step> scenario) {
        NamespaceHarness server = serverWith("TTL 1");
        for (Step step : scenario) {
            if (!step.toString().contains("PERSIST")) {
                server.take(step);
            }
            for (Database database : server.keyspace().databases().subList(0, 2)) {
                assertThat(database.volatileSize()).as("%s of %s", step, scenario).isEqualTo(database.size());
            }
        }
    }

    @Property(tries = 100)
    @Law("NSP-4")
    void nsinfoTellsWhatIsThere(@ForAll("scenarios") List<Step> scenario) {
        NamespaceHarness server = serverWith("");
        scenario.forEach(server::take);
        for (int index = 0; index < 2; index++) {
            Database database = server.keyspace().databases().get(index);
            long[] found = {0, database.tableWeight(), 0};
            database.forEach((_, value) -> {
                found[0]++;
                found[1] += value.weight();
            });
            long cursor = 0;
            do {
                cursor = database.scanDeadlines(cursor, (_, _) -> found[2]++);
            } while (cursor != 0);
            Reply.Map info = (Reply.Map) server.ask("NSINFO " + (index == 0 ? "zero" : "one"));
            assertThat(info.entries()).as("after %s", scenario).contains(
                    Reply.entry("keys", Reply.integer(found[0])), Reply.entry("memory", Reply.integer(found[1])),
                    Reply.entry("expires", Reply.integer(found[2])));
        }
    }

    @Provide
    static Arbitrary<List<Step>> scenarios() {
        return Arbitraries.oneOf(StepArbitraries.conversationsOnTopics(StepArbitraries.stepsAndMistakes()),
                StepArbitraries.conversations(StepArbitraries.steps()));
    }
}
