package readis.server.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.server.persistence.FolderHistory.SERVERS;
import static readis.server.persistence.FolderHistory.settings;
import static readis.server.persistence.FolderServers.ELSEWHERE;
import static readis.server.persistence.FolderServers.address;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.Tag;
import net.jqwik.api.Tuple;
import net.jqwik.api.statistics.Statistics;
import readis.laws.Law;
import readis.server.persistence.FolderHistory.Action;
import readis.server.persistence.FolderHistory.Files;
import readis.server.persistence.FolderHistory.Step;

/// Three servers in one folder. The oracle is the same history with a folder per server.
class SharedFolderProperties {

    @Property(tries = 25)
    @Law("SRV-56")
    void oneFolderServesEveryWriteOfAFolderEach(@ForAll("files") List<Files> files, @ForAll("history") List<Step> steps) {
        FolderHistory history = new FolderHistory(files);
        steps.forEach(history::run);
        history.restartEachAlone(steps.size() % 2 == 0 ? Action.CRASH : Action.STOP);
        Statistics.collect(history.wasRefused());
        Statistics.coverage(coverage -> coverage.check(true).count(count -> count >= 3));
    }

    @Property(tries = 500)
    @Tag("long")
    @Law("SRV-56")
    void theSameHoldsForManyHistories(@ForAll("files") List<Files> files, @ForAll("history") List<Step> steps) {
        oneFolderServesEveryWriteOfAFolderEach(files, steps);
    }

    /// The backups are there before any server has claimed a name.
    @Property(tries = 10)
    @Law("SRV-58")
    void noServerLoadsOrReplacesABackup(@ForAll("files") List<Files> files, @ForAll("history") List<Step> steps) {
        FolderHistory history = new FolderHistory(files);
        SERVERS.forEach(server -> history.run(new Step(server, Action.BACK_UP, 0)));
        steps.forEach(history::run);
        history.restartEachAlone(Action.STOP);
    }

    /// Refusing every start would satisfy the other property.
    @Property(tries = 10)
    @Law("SRV-56")
    void theStartsOfTheTutorialAreNeverRefused(@ForAll("files") List<Files> files,
            @ForAll("orders") List<List<Integer>> orders, @ForAll boolean isAtOnce) {
        FolderServers servers = new FolderServers(true);
        for (int run = 0; run < orders.size(); run += 2) {
            SERVERS.stream().filter(servers::isRunning).sorted(Comparator.comparing(orders.get(run)::indexOf))
                    .forEach(servers::stop);
            for (int server : orders.get(run + 1)) {
                List<String> settings = settings(files, server);
                settings.addAll(server == 0 ? List.of() : List.of("replicaof " + address(0)));
                assertThat(servers.tryToStart(server, settings)).isEmpty();
                if (!isAtOnce) {
                    servers.settle();
                }
            }
            servers.settle();
            servers.call(0, "SET k%s v".formatted(run), "SAVE");
            servers.settle();
        }
        servers.crash(0);
        servers.call(1, "REPLICAOF NO ONE", "SET promoted v");
        servers.call(2, "REPLICAOF " + address(1));
        servers.settle();

        assertThat(servers.tryToStart(0, settings(files, 0))).isEmpty();
        assertThat(servers.keys(0)).hasSizeGreaterThanOrEqualTo(orders.size() / 2);
    }

    @Provide
    Arbitrary<List<Files>> files() {
        return Arbitraries.of(Files.SNAPSHOT, Files.NONE, Files.AOF, Files.BOTH)
                .flatMap(kind -> Arbitraries.of(Files.SNAPSHOT, kind)).list().ofSize(SERVERS.size());
    }

    @Provide
    Arbitrary<List<List<Integer>>> orders() {
        return Arbitraries.shuffle(SERVERS).list().ofSize(6);
    }

    /// Most histories begin like a tutorial, in any order.
    @Provide
    Arbitrary<List<Step>> history() {
        Arbitrary<List<Step>> opening = Arbitraries.of(0, 0, ELSEWHERE).flatMap(master -> Arbitraries.shuffle(SERVERS)
                .map(order -> order.stream().map(server -> new Step(server,
                        server.equals(master) ? Action.START_AS_MASTER : Action.START_AS_REPLICA, master)).toList()));
        Arbitrary<Action> actions = Arbitraries.frequencyOf(Tuple.of(3, Arbitraries.of(Action.class)),
                Tuple.of(1, Arbitraries.of(Action.WRITE, Action.START_AS_REPLICA)));
        Arbitrary<Step> step = Combinators.combine(Arbitraries.of(SERVERS), actions, Arbitraries.of(0, 1, 2, ELSEWHERE))
                .as(Step::new).filter(drawn -> drawn.server() != drawn.master());
        return Combinators.combine(opening, Arbitraries.of(3, 2, 0), step.list().ofMaxSize(30).withSizeDistribution(
                RandomDistribution.uniform())).as((first, count, rest) -> {
                    List<Step> steps = new ArrayList<>(first.subList(0, count));
                    steps.addAll(rest);
                    return steps;
                });
    }
}
