package readis.replication;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Tuple;
import readis.simulation.SimulatedNetwork;

/// Writes and network faults for a master `a` and its replicas `b` and `c`.
///
/// @param seed decides delays, IDs and packet sizes
/// @param isDiskless `repl-diskless-sync`
record Scenario(long seed, boolean isDiskless, List<Step> steps) {

    private static final long QUIET = 40_000;

    sealed interface Step {

        /// One command with `count` effects.
        record Write(int database, int count) implements Step {
        }

        record Pass(long milliseconds) implements Step {
        }

        /// The connections of a server break.
        record Cut(String server) implements Step {
        }

        /// A connection breaks after this many more bytes.
        record CutAfter(int bytes) implements Step {
        }

        /// A silent partition: packets to and from the server are held back.
        record Isolate(String server) implements Step {
        }

        record Heal() implements Step {
        }

        /// CLIENT PAUSE on a replica: its master's stream waits as well.
        record Pause(String replica, long milliseconds) implements Step {
        }

        /// `c` becomes a replica of this server.
        record Follow(String master) implements Step {
        }

        /// A restart without persistence.
        record Restart(String replica) implements Step {
        }
    }

    static Arbitrary<Scenario> scenarios() {
        Arbitrary<String> replicas = Arbitraries.of("b", "c");
        Arbitrary<Step> steps = Arbitraries.frequencyOf(
                Tuple.of(6, Combinators.combine(Arbitraries.integers().between(0, 2),
                        Arbitraries.integers().between(1, 3)).as(Step.Write::new)),
                Tuple.of(4, Arbitraries.longs().between(1, 5000).map(Step.Pass::new)),
                Tuple.of(2, replicas.map(Step.Cut::new)),
                Tuple.of(3, Arbitraries.integers().between(1, 400).map(Step.CutAfter::new)),
                Tuple.of(1, replicas.map(Step.Isolate::new)),
                Tuple.of(1, Arbitraries.just(new Step.Heal())),
                Tuple.of(1, Combinators.combine(replicas, Arbitraries.longs().between(1, 9000)).as(Step.Pause::new)),
                Tuple.of(1, Arbitraries.of("a", "b").map(Step.Follow::new)),
                Tuple.of(1, replicas.map(Step.Restart::new)));
        return Combinators.combine(Arbitraries.longs(), Arbitraries.of(true, false), steps.list().ofMaxSize(30))
                .as(Scenario::new);
    }

    /// The three servers and their network.
    static final class Run {

        private final SimulatedNetwork network;
        private final Random random;
        private final boolean isDiskless;
        private final Map<String, SimulatedServer> servers = new LinkedHashMap<>();
        private int written;

        Run(Scenario scenario) {
            this.random = new Random(scenario.seed());
            this.isDiskless = scenario.isDiskless();
            network = new SimulatedNetwork(random);
            List.of("a", "b", "c").forEach(this::start);
            server("b").follow("a");
            server("c").follow("b");
        }

        private void start(String name) {
            SimulatedServer server = new SimulatedServer(name, network, new Random(random.nextLong()),
                    "replica-announce-ip", name, "repl-timeout", "5", "repl-backlog-size", "300",
                    "repl-ping-replica-period", "1", "repl-diskless-sync", isDiskless ? "yes" : "no",
                    "repl-diskless-sync-delay", "1", "repl-backlog-ttl", "8");
            servers.put(name, server);
        }

        SimulatedServer server(String name) {
            return servers.get(name);
        }

        SimulatedNetwork network() {
            return network;
        }

        void take(Step step) {
            switch (step) {
                case Step.Write(int database, int count) -> server("a").write(database, words(count));
                case Step.Pass(long milliseconds) -> network.pass(milliseconds);
                case Step.Cut(String server) -> network.cut(server);
                case Step.CutAfter(int bytes) -> network.cutAfter(bytes);
                case Step.Isolate(String server) -> network.isolate(server);
                case Step.Heal() -> network.heal();
                case Step.Pause(String replica, long milliseconds) -> server(replica).pause(milliseconds);
                case Step.Follow(String master) -> server("c").follow(master);
                case Step.Restart(String replica) -> {
                    network.crash(replica);
                    start(replica);
                    server(replica).follow("a");
                }
            }
        }

        /// Saves, stops and restarts a server in the same role.
        void restartFromSnapshot(String name) {
            SimulatedServer old = server(name);
            network.crash(name);
            start(name);
            server(name).startFrom(old);
        }

        long partialResyncs() {
            return servers.values().stream().mapToLong(server -> server.node().masterRole().requests().partial()).sum();
        }

        String[] words(int count) {
            List<String> words = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                words.add("w" + ++written);
            }
            return words.toArray(String[]::new);
        }

        /// Heals the network and lets the servers converge.
        void settle() {
            network.heal();
            network.pass(QUIET);
        }
    }

    @Override
    public String toString() {
        return "b replicates a, and c replicates b; repl-backlog-size 300, repl-timeout 5; "
                + (isDiskless ? "diskless sync\n" : "sync by file\n") + describe(steps);
    }

    static String describe(List<Step> steps) {
        return steps.stream().map(step -> switch (step) {
            case Step.Write(int database, int count) ->
                    (count == 1 ? "write" : "a transaction of " + count + " writes") + " to database " + database;
            case Step.Pass(long milliseconds) -> milliseconds + " ms pass";
            case Step.Cut(String server) -> "the connections of " + server + " break";
            case Step.CutAfter(int bytes) -> "a connection will break after " + bytes + " bytes";
            case Step.Isolate(String server) -> server + " is partitioned from the others";
            case Step.Heal() -> "the network heals";
            case Step.Pause(String replica, long milliseconds) -> replica + "> CLIENT PAUSE " + milliseconds;
            case Step.Follow(String master) -> "c> REPLICAOF " + master + " 6379";
            case Step.Restart(String replica) -> replica + " restarts without data, as a replica of a";
        }).collect(Collectors.joining("\n"));
    }
}
