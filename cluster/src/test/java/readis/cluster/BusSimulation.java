package readis.cluster;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import readis.simulation.SimulatedNetwork;

/// A whole cluster of [BusNode]s on a [SimulatedNetwork], with disks that survive crashes.
final class BusSimulation {

    static final long TIMEOUT = 2000;

    static final Topology SIX = Topology.of("a master - 1 0-5460", "b master - 2 5461-10922",
            "c master - 3 10923-16383", "d slave a 0", "e slave a 0", "f slave b 0");

    private final Random random;
    private final SimulatedNetwork network;
    private final long timeout;
    private final Map<String, BusNode> nodes = new LinkedHashMap<>();
    private final Map<String, String> disks = new TreeMap<>();
    private final Map<String, Long> writes = new HashMap<>();
    private final Map<String, String> settings = new TreeMap<>();
    private boolean dropsRoutes;
    private long messages;
    private long bytes;

    BusSimulation(long seed, long timeout) {
        random = new Random(seed);
        network = new SimulatedNetwork(random);
        this.timeout = timeout;
    }

    /// A running cluster: the masters `a`, `b` and `c`; `d` and `e` replicate `a`, and `f` replicates `b`.
    static BusSimulation ofSix(long seed) {
        BusSimulation run = new BusSimulation(seed, TIMEOUT);
        Stream.of("a", "b", "c", "d", "e", "f").forEach(host -> run.start(host, SIX.file(host)));
        run.network.pass(3000);
        return run;
    }

    /// The masters `n0`, `n1` and so on. They start one after the other, because the simultaneous first PINGs of a thousand
    /// nodes would not fit in memory.
    ///
    /// @param known how many nodes each knows at first, including itself
    static BusSimulation ofMasters(int count, int known, long timeout, long seed) {
        BusSimulation run = new BusSimulation(seed, timeout);
        for (int myself = 0; myself < count; myself++) {
            Topology view = new Topology(IntStream.range(myself, myself + known).map(node -> node % count)
                    .mapToObj(node -> "n%s master - %s %s-%s".formatted(node, node + 1, node * HashSlot.COUNT / count,
                            (node + 1) * HashSlot.COUNT / count - 1)).toList());
            run.start("n" + myself, view.file("n" + myself));
            run.network.pass(2);
        }
        return run;
    }

    void start(String host, String file) {
        nodes.put(host, new BusNode(host, file, writes.getOrDefault(host, 0L), this, new Random(random.nextLong())));
    }

    void crashOrRestart(String host) {
        if (nodes.containsKey(host)) {
            writes.put(host, nodes.remove(host).offset());
            network.crash(host);
        } else {
            start(host, disks.get(host));
        }
    }

    /// Restarts a crashed node at another address.
    void move(String host, String newHost) {
        start(newHost, disks.remove(host));
    }

    /// Heals the network, and restarts every crashed node.
    void endFaults() {
        network.heal();
        disks.keySet().stream().filter(host -> !nodes.containsKey(host)).toList().forEach(this::crashOrRestart);
    }

    /// The settings with which nodes start from now on, by name.
    Map<String, String> settings() {
        return settings;
    }

    /// From now on, an attempt to connect across a partition fails at once.
    void dropRoutes() {
        dropsRoutes = true;
    }

    boolean isUnroutable(String from, String to) {
        return dropsRoutes && !network.connects(from, to);
    }

    SimulatedNetwork network() {
        return network;
    }

    long timeout() {
        return timeout;
    }

    Map<String, BusNode> nodes() {
        return nodes;
    }

    ClusterContext view(String host) {
        return nodes.get(host).cluster().context();
    }

    List<ClusterContext> views() {
        return nodes.keySet().stream().map(this::view).toList();
    }

    /// From now on, records which nodes acquire `slot`, by the config epoch in which they do.
    SortedMap<Long, Set<String>> recordOwners(int slot) {
        SortedMap<Long, Set<String>> byEpoch = new TreeMap<>();
        Set<String> owners = new HashSet<>();
        Runnable observe = () -> nodes.keySet().forEach(host -> {
            if (!view(host).map().isMine(slot)) {
                owners.remove(host);
            } else if (owners.add(host)) {
                byEpoch.computeIfAbsent(view(host).myself().configEpoch(), _ -> new TreeSet<>()).add(host);
            }
        });
        observe.run();
        network.afterEach(observe);
        return byEpoch;
    }

    Optional<BusNode> reachable(String from, String to) {
        return Optional.ofNullable(nodes.get(to)).filter(_ -> network.connects(from, to));
    }

    void store(String host, String file) {
        disks.put(host, file);
    }

    void count(int length) {
        messages++;
        bytes += length;
    }

    long messages() {
        return messages;
    }

    long bytes() {
        return bytes;
    }
}
