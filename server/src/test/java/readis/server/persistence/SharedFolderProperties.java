package readis.server.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.server.persistence.FolderServers.ELSEWHERE;
import static readis.server.persistence.FolderServers.SNAPSHOT;
import static readis.server.persistence.FolderServers.address;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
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

/// Three servers in one folder. The oracle is the same history with a folder per server.
class SharedFolderProperties {

    private static final List<Integer> SERVERS = List.of(0, 1, 2);
    private static final String NO_SAVE_POINTS = "save \"\"";

    enum Files { SNAPSHOT, NONE, AOF, BOTH }

    enum Action { WRITE, SAVE, STOP, CRASH, PROMOTE, FOLLOW, FAILOVER, START_AS_MASTER, START_AS_REPLICA, SWITCH_SAVE }

    private static final Set<Action> NEW_LINKS = Set.of(Action.PROMOTE, Action.FOLLOW, Action.FAILOVER,
            Action.START_AS_MASTER, Action.START_AS_REPLICA);

    /// A start first stops the server, if it is running.
    ///
    /// @param master the one to follow, if the action needs one
    record Step(int server, Action action, int master) {

        @Override
        public String toString() {
            boolean follows = action == Action.FOLLOW || action == Action.START_AS_REPLICA;
            return server + ": " + action + (follows ? " " + master : "");
        }
    }

    @Property(tries = 25)
    @Law("SRV-56")
    void oneFolderServesEveryWriteOfAFolderEach(@ForAll("files") List<Files> files, @ForAll("history") List<Step> steps) {
        History history = new History(files);
        steps.forEach(history::run);
        // Each server alone shows what its files hold.
        SERVERS.forEach(server -> history.run(new Step(server, steps.size() % 2 == 0 ? Action.CRASH : Action.STOP, 0)));
        for (int server : SERVERS) {
            history.run(new Step(server, Action.START_AS_MASTER, 0));
            history.run(new Step(server, Action.CRASH, 0));
        }
        Statistics.collect(history.wasRefused);
        Statistics.coverage(coverage -> coverage.check(true).count(count -> count >= 3));
    }

    @Property(tries = 500)
    @Tag("long")
    @Law("SRV-56")
    void theSameHoldsForManyHistories(@ForAll("files") List<Files> files, @ForAll("history") List<Step> steps) {
        oneFolderServesEveryWriteOfAFolderEach(files, steps);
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

    /// The first server with an AOF uses the default name, and each further one a name of its own.
    private static List<String> settings(List<Files> files, int server) {
        List<String> settings = new ArrayList<>();
        if (files.get(server) == Files.NONE || files.get(server) == Files.AOF) {
            settings.add(NO_SAVE_POINTS);
        }
        if (hasAof(files.get(server))) {
            boolean isFirst = files.subList(0, server).stream().noneMatch(SharedFolderProperties::hasAof);
            settings.add("appendonly yes");
            settings.add("appendfilename " + (isFirst ? "appendonly" : server) + ".aof");
        }
        return settings;
    }

    private static boolean hasAof(Files files) {
        return files == Files.AOF || files == Files.BOTH;
    }

    /// Runs each step in one folder and in the oracle, and compares the keys.
    private static final class History {

        private final FolderServers shared = new FolderServers(true);
        private final FolderServers oracle = new FolderServers(false);
        private final List<List<String>> settings;
        /// The server whose data `dump.rdb` holds.
        private Optional<Integer> owner = Optional.empty();
        /// The servers that started while no other held `dump.rdb`, and after its owner's last save.
        private final Set<Integer> mayTakeOver = new HashSet<>();
        /// The servers whose `dump.rdb` has just been taken over.
        private final Set<Integer> dispossessed = new HashSet<>();
        /// The servers that an advice has given a `dbfilename` for this run.
        private final Set<Integer> named = new HashSet<>();
        /// The servers whose snapshot the oracle has written in this step.
        private final Set<Integer> savedInOracle = new HashSet<>();
        private int writes;
        private boolean wasRefused;

        History(List<Files> files) {
            settings = SERVERS.stream().map(server -> settings(files, server)).toList();
            shared.onInstalled(this::installed);
            oracle.onInstalled((server, file) -> {
                if (file.equals(SNAPSHOT)) {
                    savedInOracle.add(server);
                }
            });
            both(servers -> servers.start(ELSEWHERE));
        }

        /// The law's exception: after a takeover, the former owner has no snapshot in the oracle either.
        private void installed(int server, Path file) {
            if (server == ELSEWHERE || !file.equals(SNAPSHOT)) {
                return;
            }
            // A replica without a claim saves what it has loaded: the owner's data, unless it has an AOF.
            boolean isHolder = shared.folder(0).holder(SNAPSHOT).equals(Optional.of(server));
            if (isHolder || owner.isEmpty() || settings.get(server).contains("appendonly yes")) {
                owner.filter(former -> former != server && mayTakeOver.contains(server)).ifPresent(dispossessed::add);
                owner = Optional.of(server);
                mayTakeOver.clear();
            }
        }

        void run(Step step) {
            int server = step.server();
            switch (step.action()) {
                case WRITE -> write();
                case SAVE -> call(server, "SAVE");
                case STOP -> ifRunning(server, servers -> servers.stop(server));
                case CRASH -> ifRunning(server, servers -> servers.crash(server));
                case PROMOTE -> call(server, "REPLICAOF NO ONE");
                case FOLLOW -> call(server, "REPLICAOF " + address(step.master()));
                case FAILOVER -> failOver(server, step.master());
                case START_AS_MASTER -> start(server, List.of());
                case START_AS_REPLICA -> start(server, List.of("replicaof " + address(step.master())));
                case SWITCH_SAVE -> {
                    if (!settings.get(server).remove(NO_SAVE_POINTS)) {
                        settings.get(server).add(NO_SAVE_POINTS);
                    }
                }
            }
            both(NEW_LINKS.contains(step.action()) ? FolderServers::settle : FolderServers::replicate);
            saveInPlaceOfFullSyncs();
            dispossessed.forEach(former -> oracle.folder(former).files().delete(SNAPSHOT));
            dispossessed.clear();
            SERVERS.stream().filter(shared::isRunning).forEach(running -> assertThat(shared.keys(running))
                    .as("the keys of server %s after %s", running, step).containsAll(oracle.keys(running)));
        }

        /// A replica that has taken over or copied another's `dump.rdb` can resume from it, where the oracle's full sync
        /// writes a snapshot. The history has not asked for that save, so it must not decide the comparison.
        private void saveInPlaceOfFullSyncs() {
            savedInOracle.stream().filter(shared::isRunning).filter(shared::isLinked)
                    .filter(server -> named.contains(server) || shared.snapshotName(server).equals("dump.rdb"))
                    .forEach(server -> shared.call(server, "SAVE"));
            savedInOracle.clear();
        }

        /// Every master gets a key of its own; replicas refuse theirs.
        private void write() {
            writes++;
            for (int server = 0; server <= ELSEWHERE; server++) {
                call(server, "SET write%s-on-%s v".formatted(writes, server));
            }
        }

        private void failOver(int server, int successor) {
            call(server, "FAILOVER TO %s TIMEOUT 1000".formatted(address(successor)));
        }

        private void start(int server, List<String> role) {
            run(new Step(server, Action.STOP, 0));
            mayTakeOver.remove(server);
            if (shared.folder(0).holder(SNAPSHOT).isEmpty()) {
                mayTakeOver.add(server);
            }
            List<String> wanted = new ArrayList<>(settings.get(server));
            wanted.addAll(role);
            Optional<String> refusal = shared.tryToStart(server, wanted);
            wasRefused |= refusal.isPresent();
            if (refusal.filter(reason -> reason.contains("start once with --appendonly yes")).isPresent()) {
                return; // That advice takes over another server's AOF, which has no counterpart in the oracle.
            }
            List<String> advised = refusal.isEmpty() ? wanted : shared.startAsAdvised(server, wanted);
            named.remove(server);
            if (refusal.isPresent()) {
                named.add(server);
            }
            oracle.start(server, advised.stream().filter(line -> !line.startsWith("dbfilename")).toArray(String[]::new));
        }

        private void call(int server, String command) {
            ifRunning(server, servers -> servers.call(server, command));
        }

        private void ifRunning(int server, Consumer<FolderServers> action) {
            if (shared.isRunning(server)) {
                both(action);
            }
        }

        private void both(Consumer<FolderServers> action) {
            action.accept(shared);
            action.accept(oracle);
        }
    }
}
