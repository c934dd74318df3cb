package readis.server;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.server.TestWorld.afterCrash;
import static readis.server.TestWorld.ask;
import static readis.server.TestWorld.assertOk;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;
import readis.persistence.BreakingDisk;
import readis.persistence.LosingDisk;
import readis.protocol.command.Command;
import readis.server.process.ServerMode;

/// A sentinel's connections to the servers that it monitors, its configuration file and its commands.
class SentinelAdapterProperties {

    private static final String IP = "192.0.2.10";
    private static final String NAME = "master.test";
    private static final String COMMANDS = "acl auth client command hello info ping psubscribe publish punsubscribe role "
            + "sentinel shutdown subscribe unsubscribe";
    /// The host of each master, with the addresses of that master and its replicas. The network has no IPv6.
    private static final Map<String, List<String>> SERVERS = new TreeMap<>(Map.of("192.0.2.1", List.of("192.0.2.1"),
            "192.0.2.2", List.of("192.0.2.2", "192.0.2.3"), NAME, List.of("192.0.2.4"), "2001:db8::1", List.of()));

    enum Action { MONITOR, REMOVE, RESET, SET_PASSWORD, CLOSE_BY_SERVERS }

    record Step(Action action, String host) {
    }

    /// All masters are monitored first.
    @Provide
    Arbitrary<List<Step>> steps() {
        return Combinators.combine(Arbitraries.of(Action.class), Arbitraries.of(SERVERS.keySet())).as(Step::new)
                .list().ofMaxSize(15).withSizeDistribution(RandomDistribution.uniform()).map(steps -> Stream.concat(
                        SERVERS.keySet().stream().map(host -> new Step(Action.MONITOR, host)), steps.stream()).toList());
    }

    private static List<String> connected(InMemoryServer sentinel) {
        return sentinel.openSockets().stream().filter(socket -> socket.localAddress().getPort() != 26_379)
                .map(socket -> socket.remoteAddress().getAddress().getHostAddress()).sorted().toList();
    }

    @Property(tries = 6, edgeCases = EdgeCasesMode.NONE)
    @Law("SRV-76")
    void eachMonitoredServerHasTwoConnectionsAndNoOtherHasAny(@ForAll("steps") List<Step> steps, @ForAll boolean resolves) {
        TestWorld world = new TestWorld();
        world.servers.network().name(NAME, "192.0.2.4");
        List<InMemoryServer> servers = List.of(world.servers.start("192.0.2.1"), world.servers.start("192.0.2.2"),
                world.servers.start("192.0.2.3", "replicaof 192.0.2.2 6379"), world.servers.start("192.0.2.4"));
        assertThat(ask(servers.get(1), "WAIT 1 0")).isEqualTo("1");
        InMemoryServer sentinel =
                world.servers.start(ServerMode.SENTINEL, IP, "sentinel resolve-hostnames " + (resolves ? "yes" : "no"));
        assertOk(sentinel, "SENTINEL DEBUG INFO-PERIOD 300");
        Set<String> monitored = new TreeSet<>();
        for (Step step : steps) {
            String host = step.host();
            switch (step.action()) {
                case MONITOR -> assertThat(ask(sentinel, "SENTINEL MONITOR %s %s 6379 2".formatted(host, host)))
                        .startsWith((resolves || !host.equals(NAME)) && monitored.add(host) ? "OK" : "ERR");
                case REMOVE -> {
                    assertThat(ask(sentinel, "SENTINEL REMOVE " + host)).startsWith(monitored.remove(host) ? "OK" : "ERR");
                    assertThat(connected(sentinel)).as("at the reply").noneMatch(SERVERS.get(host)::contains);
                }
                case RESET -> sentinel.call("SENTINEL RESET " + host);
                case SET_PASSWORD -> sentinel.call("SENTINEL SET " + host + " auth-pass unneeded");
                case CLOSE_BY_SERVERS -> servers.forEach(server ->
                        List.of("CLIENT KILL TYPE normal", "CLIENT KILL TYPE pubsub").forEach(server::call));
            }
            world.run(1500);
            assertThat(connected(sentinel)).as("after %s", step).isEqualTo(monitored.stream()
                    .flatMap(one -> SERVERS.get(one).stream()).flatMap(ip -> Stream.of(ip, ip)).toList());
            monitored.forEach(one -> assertThat(ask(sentinel, "SENTINEL MASTER " + one))
                    .contains(SERVERS.get(one).isEmpty() ? "flags master,disconnected " : "flags master "));
        }
    }

    @Property(tries = 2)
    @Law("SRV-76")
    void aReplyIsTimedWhenItArrivesAndTheTickRateVaries(@ForAll @IntRange(min = 5, max = 40) int delay) {
        TestWorld world = new TestWorld();
        InMemoryServer sentinel = world.servers.start(ServerMode.SENTINEL, IP, "sentinel monitor m 192.0.2.1 6379 2");
        world.link(world.servers.start("192.0.2.1"), sentinel).delay(delay);
        List<Long> arrivals = new ArrayList<>();
        world.servers.network().tap(_ -> arrivals.add(world.servers.millis()));
        Set<Integer> rates = new HashSet<>();
        for (int i = 0; i < 20; i++) {
            world.run(230);
            String age = ask(sentinel, "SENTINEL MASTER m").replaceAll(".* last-ok-ping-reply (\\d+) .*", "$1");
            assertThat(arrivals).contains(world.servers.millis() - Long.parseLong(age));
            rates.add(Integer.valueOf(sentinel.inspector().setting("hz")));
        }
        assertThat(rates).hasSizeGreaterThan(2).allMatch(hz -> hz >= 10 && hz < 20);
    }

    /// In any order, although some statements need others.
    @Provide
    Arbitrary<List<String>> lines() {
        return Arbitraries.shuffle("sentinel resolve-hostnames yes", "sentinel monitor m master.test 6379 2",
                "sentinel parallel-syncs m 5", "save 1 0", "appendonly yes");
    }

    /// A save takes six operations on the disk, so a `fault` at a later one does not affect it.
    @Property(tries = 16)
    @Law("SRV-77")
    void anAcknowledgedChangeSurvivesACrash(@ForAll("lines") List<String> lines, @ForAll @IntRange(max = 9) int fault) {
        TestWorld world = new TestWorld();
        LosingDisk files = new LosingDisk();
        BreakingDisk device = new BreakingDisk(files, -1);
        InMemoryServer sentinel = world.start(ServerMode.SENTINEL, IP, files, device, lines);
        String id = sentinel.text("SENTINEL MYID");
        world.run(300);
        device.breakAfter(fault);
        assertThat(ask(sentinel, "SENTINEL SET m quorum 7")).startsWith(device.hasBroken() ? "ERR Failed to save" : "OK");
        assertThat(afterCrash(sentinel, "redis.conf")).doesNotContainPattern("hz 1[1-9]");

        InMemoryServer next = world.servers.start(ServerMode.SENTINEL, "192.0.2.11", files.crash(_ -> 0), List.of());
        assertThat(next.text("SENTINEL MYID")).hasSize(40).isEqualTo(id);
        assertThat(ask(next, "SENTINEL MASTER m")).contains("parallel-syncs 5", device.hasBroken() ? "quorum" : "quorum 7");
        next.send("SHUTDOWN");
        world.servers.runUntil(next::isDown);
        assertThat(next.disk().contents()).containsOnlyKeys(InMemoryServer.CONFIGURATION);
    }

    /// Its peers must be able to connect, and no command may reach data, scripts or settings.
    @Property
    @Law("SRV-76")
    void onlyASentinelIsUnprotectedAndHasFewCommands(@ForAll ServerMode mode) {
        TestWorld world = new TestWorld();
        world.servers.start(IP);
        Server server = new Server(world.built.getFirst().environment(), mode);
        String names = server.table().commands().stream().map(Command::name).sorted().collect(Collectors.joining(" "));
        assertThat(List.of(!server.settings().protectedMode().value(), names.equals(COMMANDS),
                server.table().all().noneMatch(command -> command.name().equals("no-touch"))))
                .as(names).containsOnly(mode == ServerMode.SENTINEL);
    }
}
