package readis.server.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.server.TestWorld.ask;
import static readis.server.TestWorld.assertOk;
import static readis.server.TestWorld.numberAfter;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.BeforeTry;
import readis.laws.Law;
import readis.persistence.BreakingDisk;
import readis.persistence.LosingDisk;
import readis.server.InMemoryServer;
import readis.server.TestWorld;
import readis.server.process.ServerMode;

/// A sentinel's connections to the servers that it monitors, and its configuration file.
class SentinelAdapterProperties {

    private static final String IP = "192.0.2.10";
    private static final int PORT = 26_379;
    /// A sentinel discovers replicas through INFO, by default only every ten seconds.
    private static final int INFO_PERIOD_MS = 300;
    /// A second until a lost link is opened again, one INFO period, and two ticks to connect to a new replica.
    private static final int SETTLE_MS = 1000 + INFO_PERIOD_MS + 200;
    private static final int DISK_OPERATIONS_PER_SAVE = 6;

    enum Master {
        ALONE("192.0.2.1"), WITH_REPLICA("192.0.2.2"), NAMED("master.test"), UNREACHABLE("2001:db8::1");

        final String host;

        Master(String host) {
            this.host = host;
        }

        /// The addresses at which it and its replicas accept connections. The network has no IPv6.
        List<String> addresses() {
            return switch (this) {
                case ALONE -> List.of(host);
                case WITH_REPLICA -> List.of(host, "192.0.2.3");
                case NAMED -> List.of("192.0.2.4");
                case UNREACHABLE -> List.of();
            };
        }
    }

    enum Action { MONITOR, REMOVE, RESET, SET_PASSWORD, CLOSE_BY_SERVERS }

    record Step(Action action, Master master) {
    }

    private TestWorld world;
    private List<InMemoryServer> servers;
    private InMemoryServer sentinel;
    /// The model.
    private Set<Master> monitored;

    @BeforeTry
    void createWorld() {
        world = new TestWorld();
        monitored = new TreeSet<>();
    }

    @Property(tries = 6, edgeCases = EdgeCasesMode.NONE)
    @Law("SRV-76")
    void eachMonitoredServerHasTwoConnectionsAndNoOtherHasAny(@ForAll("steps") List<Step> steps,
            @ForAll boolean resolvesNames) {
        startServers();
        startSentinel(resolvesNames);
        for (Master master : Master.values()) {
            monitor(master, resolvesNames);
        }
        assertConnectionsSettle("at the start");

        for (Step step : steps) {
            switch (step.action()) {
                case MONITOR -> monitor(step.master(), resolvesNames);
                case REMOVE -> remove(step.master());
                case RESET -> sentinel.call("SENTINEL RESET " + step.master());
                case SET_PASSWORD -> sentinel.call("SENTINEL SET " + step.master() + " auth-pass unneeded");
                case CLOSE_BY_SERVERS -> servers.forEach(SentinelAdapterProperties::closeClients);
            }
            assertConnectionsSettle("after " + step);
        }
    }

    @Provide
    Arbitrary<List<Step>> steps() {
        return Combinators.combine(Arbitraries.of(Action.class), Arbitraries.of(Master.class)).as(Step::new)
                .list().ofMaxSize(15).withSizeDistribution(RandomDistribution.uniform());
    }

    private void startServers() {
        world.servers.network().name(Master.NAMED.host, "192.0.2.4");
        InMemoryServer withReplica = world.servers.start(Master.WITH_REPLICA.host);
        InMemoryServer replica = world.servers.start("192.0.2.3", "replicaof " + Master.WITH_REPLICA.host + " 6379");
        servers = List.of(world.servers.start(Master.ALONE.host), withReplica, replica, world.servers.start("192.0.2.4"));
        assertThat(ask(withReplica, "WAIT 1 0")).as("replicas online").isEqualTo("1");
    }

    private void startSentinel(boolean resolvesNames) {
        String setting = "sentinel resolve-hostnames " + (resolvesNames ? "yes" : "no");
        sentinel = world.servers.start(ServerMode.SENTINEL, IP, setting);
        assertOk(sentinel, "SENTINEL DEBUG INFO-PERIOD " + INFO_PERIOD_MS);
    }

    private void monitor(Master master, boolean resolvesNames) {
        boolean hasAddress = resolvesNames || master != Master.NAMED;
        boolean isAccepted = hasAddress && !monitored.contains(master);
        String reply = ask(sentinel, "SENTINEL MONITOR %s %s 6379 2".formatted(master, master.host));
        assertThat(reply).startsWith(isAccepted ? "OK" : "ERR");
        if (isAccepted) {
            monitored.add(master);
        }
    }

    private void remove(Master master) {
        String reply = ask(sentinel, "SENTINEL REMOVE " + master);
        assertThat(reply).startsWith(monitored.contains(master) ? "OK" : "ERR");
        assertThat(connectedAddresses()).as("connections when REMOVE replies").noneMatch(master.addresses()::contains);
        monitored.remove(master);
    }

    private static void closeClients(InMemoryServer server) {
        server.call("CLIENT KILL TYPE normal");
        server.call("CLIENT KILL TYPE pubsub");
    }

    private void assertConnectionsSettle(String when) {
        world.run(SETTLE_MS);
        List<String> expected = new ArrayList<>();
        for (Master master : monitored) {
            expected.addAll(master.addresses()); // for commands
            expected.addAll(master.addresses()); // for hello messages
        }
        assertThat(connectedAddresses()).as("connections %s", when).containsExactlyInAnyOrderElementsOf(expected);
        for (Master master : monitored) {
            assertThat(ask(sentinel, "SENTINEL MASTER " + master)).as("what the sentinel reports %s", when)
                    .contains(master == Master.UNREACHABLE ? "flags master,disconnected " : "flags master ");
        }
    }

    /// One entry for each socket that the sentinel has opened.
    private List<String> connectedAddresses() {
        return sentinel.openSockets().stream().filter(socket -> socket.localAddress().getPort() != PORT)
                .map(socket -> socket.remoteAddress().getAddress().getHostAddress()).toList();
    }

    /// The disk fails at each operation of the save in turn, and in the last case only after the save.
    @Property
    @Law("SRV-77")
    void anAcknowledgedChangeSurvivesACrash(@ForAll @IntRange(max = DISK_OPERATIONS_PER_SAVE) int operationsBeforeFault) {
        LosingDisk files = new LosingDisk();
        BreakingDisk device = new BreakingDisk(files, -1); // healthy until `breakAfter`
        sentinel = world.start(ServerMode.SENTINEL, IP, files, device, List.of("sentinel monitor m 192.0.2.1 6379 2"));
        String id = sentinel.text("SENTINEL MYID");

        device.breakAfter(operationsBeforeFault);
        String reply = ask(sentinel, "SENTINEL SET m quorum 7");
        InMemoryServer restarted = restartAfterACrash();

        boolean isSaved = operationsBeforeFault == DISK_OPERATIONS_PER_SAVE;
        assertThat(reply).startsWith(isSaved ? "OK" : "ERR Failed to save");
        assertThat(numberAfter("quorum ", ask(restarted, "SENTINEL MASTER m"))).as("the quorum after the crash")
                .isIn(isSaved ? List.of(7L) : List.of(2L, 7L));
        assertThat(restarted.text("SENTINEL MYID")).as("the ID after the crash").matches("[0-9a-f]{40}").isEqualTo(id);
    }

    @Property
    void theOrderOfTheFilesStatementsDoesNotMatter(@ForAll("statements") List<String> statements) {
        sentinel = world.servers.start(ServerMode.SENTINEL, IP, new LosingDisk(), statements);
        assertThat(ask(sentinel, "SENTINEL MASTER m")).contains("parallel-syncs 5");
        assertThat(ask(restartAfterACrash(), "SENTINEL MASTER m")).as("from the saved file").contains("parallel-syncs 5");
    }

    /// Each needs the one before it.
    @Provide
    Arbitrary<List<String>> statements() {
        return Arbitraries.shuffle("sentinel resolve-hostnames yes", "sentinel monitor m master.test 6379 2",
                "sentinel parallel-syncs m 5");
    }

    /// Starts another sentinel from what a power loss would leave of this one's files.
    private InMemoryServer restartAfterACrash() {
        return world.servers.start(ServerMode.SENTINEL, "192.0.2.11", sentinel.disk().crash(_ -> 0), List.of());
    }
}
