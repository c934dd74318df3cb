package readis.sentinel;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import readis.protocol.Request;
import readis.sentinel.FailoverState.SelectingReplica;
import readis.simulation.SimulatedNetwork;

/// Real sentinels and simulated servers on a [SimulatedNetwork], with a record of all votes and elections.
final class Deployment {

    static final List<String> SERVERS = List.of("a", "b", "c");
    static final List<String> SENTINELS = List.of("x", "y", "z", "w");

    record Ballot(String voter, long epoch, String candidate) {
    }

    /// @param votes how many sentinels had voted for the leader in that epoch when it declared victory
    record Election(String leader, long epoch, long votes) {
    }

    final SimulatedNetwork network;
    final List<Ballot> ballots = new ArrayList<>();
    final List<Election> elections = new ArrayList<>();
    /// Every published event, as `TIME SENTINEL TYPE MESSAGE`.
    final List<String> trace = new ArrayList<>();
    /// The events that were published while the sentinel's file was out of date.
    final List<String> unsavedEvents = new ArrayList<>();
    private final Map<String, SimulatedRedis> servers = new LinkedHashMap<>();
    private final Map<String, SimulatedSentinel> sentinels = new LinkedHashMap<>();
    private final Set<String> down = new LinkedHashSet<>();

    /// Starts everything and lets the sentinels discover each other.
    Deployment(long seed, int sentinelCount, int quorum) {
        Random random = new Random(seed);
        network = new SimulatedNetwork(random);
        SERVERS.forEach(host -> servers.put(host,
                new SimulatedRedis(host, Optional.of("a").filter(_ -> !host.equals("a")), network, this)));
        List<String> file = List.of("monitor m a 6379 " + quorum, "down-after-milliseconds m 3000",
                "failover-timeout m 10000");
        for (String host : SENTINELS.subList(0, sentinelCount)) {
            sentinels.put(host, new SimulatedSentinel(host, file, this, new Random(random.nextLong())));
            sentinels.get(host).start();
        }
        network.pass(6000);
    }

    private SimulatedRedis redis(String host) {
        return servers.get(host);
    }

    boolean isReachable(String one, String other) {
        return network.connects(one, other) && !down.contains(one) && !down.contains(other);
    }

    List<String> replicasOf(String master) {
        return servers.keySet().stream()
                .filter(host -> redis(host).master().equals(Optional.of(master)) && isReachable(host, master)).toList();
    }

    /// The running servers that have the master role.
    List<String> masters() {
        return servers.keySet().stream().filter(host -> redis(host).master().isEmpty() && !down.contains(host)).toList();
    }

    /// The distinct hosts that the running sentinels report as the master.
    List<String> reportedMasters() {
        return sentinels.keySet().stream().filter(host -> !down.contains(host))
                .map(host -> sentinels.get(host).process.run(Request.of("SENTINEL", "get-master-addr-by-name", "m")))
                .map(reply -> ScriptedSentinel.text(reply).replace(" 6379", "")).distinct().toList();
    }

    boolean hasSeen(String type) {
        return trace.stream().anyMatch(event -> event.contains(" " + type + " "));
    }

    void take(Scenario.Step step) {
        switch (step) {
            case Scenario.Pass(long milliseconds) -> network.pass(milliseconds);
            case Scenario.Partition(Set<String> hosts) -> network.split(hosts);
            case Scenario.Heal() -> network.heal();
            case Scenario.Toggle(String host) -> toggle(host);
            case Scenario.KillMaster() -> masters().forEach(this::toggle);
            case Scenario.SetClock(String sentinel, long error) -> sentinels.get(sentinel).clockError = error;
        }
    }

    private void toggle(String host) {
        if (down.add(host)) {
            network.crash(host);
            return;
        }
        down.remove(host);
        if (sentinels.containsKey(host)) {
            sentinels.get(host).start();
        } else {
            servers.put(host, new SimulatedRedis(host, redis(host).master(), network, this));
        }
    }

    /// Heals the network and restarts every host that is down.
    void repair() {
        network.heal();
        List.copyOf(down).forEach(this::toggle);
    }

    void published(String host, String type, String message) {
        trace.add(network.now() + " " + host + " " + type + " " + message);
        SentinelProcess process = sentinels.get(host).process;
        if (!process.file().equals(process.statements())) {
            unsavedEvents.add(trace.getLast());
        }
        String[] words = message.split(" ", -1);
        if (type.equals("+vote-for-leader")) {
            ballots.add(new Ballot(host, Long.parseLong(words[1]), words[0]));
        } else if (type.equals("+elected-leader")) {
            // The event does not say which epoch was won, and the leader may already have seen a later one.
            DurableState leader = process.sentinel().node().state().durable;
            long epoch = ((SelectingReplica) leader.master(words[1]).orElseThrow().failover.state()).epoch();
            elections.add(new Election(host, epoch, sentinels.keySet().stream()
                    .filter(voter -> ballots.contains(new Ballot(voter, epoch, leader.id()))).count()));
        }
    }
}
