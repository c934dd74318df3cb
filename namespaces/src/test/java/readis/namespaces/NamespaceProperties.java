package readis.namespaces;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.laws.Mutants;
import readis.laws.Rejects;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.Gate;
import readis.storage.Database;
import readis.storage.KeyspaceEvent;
import readis.storage.Step;
import readis.storage.StepArbitraries;
import readis.storage.modules.ModuleContext;

/// Invariants of two namespaces under arbitrary key commands.
class NamespaceProperties {

    private static final long MOST_KEYS = 2;
    private static final long MOST_MEMORY = 600;

    @Property(tries = 100)
    @Law("NSP-2")
    @StatisticsReport(onFailureOnly = true)
    void noCommandBringsANamespaceAboveItsLimits(@ForAll("stories") List<Step> story) {
        boolean wasFull = limitsHold(new Namespaces(), story);
        Statistics.label("a command was refused").collect(wasFull);
        Statistics.label("a command was refused").coverage(full -> full.check(true).percentage(share -> share >= 10));
    }

    @Example
    @Rejects("NSP-2")
    void rejectsAGateThatDoesNotCountWhatTheRequestAdds() {
        Mutants.assertRejected(stories(), story -> limitsHold(new Namespaces() {
            @Override
            public Optional<Gate> gate() {
                Gate gate = super.gate().orElseThrow();
                return Optional.of((session, command, request) -> gate.check(session, command,
                        request.name().equalsIgnoreCase("mset") ? Request.of(request.words().subList(0, 3)) : request));
            }
        }, story));
    }

    /// Returns whether any command was refused. SWAPDB can bring in as many keys as the other namespace allowed.
    private static boolean limitsHold(Namespaces module, List<Step> story) {
        NamespaceHarness server = serverWith(module, "MAXKEYS %d MAXMEMORY %d".formatted(MOST_KEYS, MOST_MEMORY));
        boolean wasFull = false;
        for (Step step : story) {
            boolean isHeavy = server.selected().weight() >= MOST_MEMORY;
            boolean isRefused = server.take(step).filter(Reply.Error.class::isInstance)
                    .filter(error -> ((Reply.Error) error).text().toString().startsWith("NSFULL")).isPresent();
            if (isHeavy && step instanceof Step.Ask(Request request) && needsMemory(server, request)) {
                assertThat(isRefused).as("%s of %s", step, story).isTrue();
            }
            wasFull |= isRefused;
            for (Database database : server.keyspace().databases().subList(0, 2)) {
                assertThat(database.size()).as("%s of %s", step, story).isLessThanOrEqualTo((int) MOST_KEYS);
            }
        }
        return wasFull;
    }

    private static NamespaceHarness serverWith(Namespaces module, String limits) {
        NamespaceHarness server = new NamespaceHarness(module);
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
    void whatIsWrittenHasADeadline(@ForAll("stories") List<Step> story) {
        allHaveDeadlines(new Namespaces(), story);
    }

    @Example
    @Rejects("NSP-3")
    void rejectsAnObserverThatOnlySeesNewKeys() {
        Mutants.assertRejected(stories(), story -> allHaveDeadlines(new Namespaces() {
            @Override
            NamespaceObserver observer(ModuleContext server, NamespaceTable namespaces, Quotas limits) {
                return new NamespaceObserver(server, namespaces, limits) {
                    @Override
                    public void on(KeyspaceEvent event) {
                        if (event.kind() == KeyspaceEvent.Kind.NEW) {
                            super.on(event);
                        }
                    }
                };
            }
        }, story));
    }

    private static void allHaveDeadlines(Namespaces module, List<Step> story) {
        NamespaceHarness server = serverWith(module, "TTL 1");
        for (Step step : story) {
            if (!step.toString().contains("PERSIST")) {
                server.take(step);
            }
            for (Database database : server.keyspace().databases().subList(0, 2)) {
                assertThat(database.volatileSize()).as("%s of %s", step, story).isEqualTo(database.size());
            }
        }
    }

    @Property(tries = 100)
    @Law("NSP-4")
    void nsinfoTellsWhatIsThere(@ForAll("stories") List<Step> story) {
        isToldRightly(new Namespaces(), story);
    }

    @Example
    @Rejects("NSP-4")
    void rejectsAnNsinfoAboutTheDatabaseOfTheClient() {
        Mutants.assertRejected(stories(), story -> isToldRightly(new Namespaces() {
            @Override
            public List<Command> commands() {
                return super.commands().stream().map(row -> row.name().equals("nsinfo") ? wrong(row) : row).toList();
            }
        }, story));
    }

    private static Command wrong(Command nsinfo) {
        return Command.named("nsinfo").syntax("name").runs((session, _) -> nsinfo.handler().orElseThrow().handle(
                session, Request.of("NSINFO", session.database() == 0 ? "zero" : "one")));
    }

    private static void isToldRightly(Namespaces module, List<Step> story) {
        NamespaceHarness server = serverWith(module, "");
        story.forEach(server::take);
        for (int index = 0; index < 2; index++) {
            Database database = server.keyspace().databases().get(index);
            long[] found = {0, database.tableWeight()};
            database.forEach((_, value) -> {
                found[0]++;
                found[1] += value.weight();
            });
            Reply.Map info = (Reply.Map) server.ask("NSINFO " + (index == 0 ? "zero" : "one"));
            assertThat(info.entries()).as("after %s", story).contains(
                    Reply.entry("keys", Reply.integer(found[0])), Reply.entry("memory", Reply.integer(found[1])));
        }
    }

    @Provide
    static Arbitrary<List<Step>> stories() {
        return Arbitraries.oneOf(StepArbitraries.conversationsOnTopics(StepArbitraries.stepsAndMistakes()),
                StepArbitraries.conversations(StepArbitraries.steps()));
    }
}
