package readis.cluster;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The check of CLU-7. A node's view is shown with one line per node.
final class Convergence {

    private static final int MAX_SECONDS = 30;
    /// Longer than the 1.5 node timeouts after which a link that has not recovered causes a suspicion.
    private static final int STABLE_SECONDS = 4;

    private Convergence() {
    }

    /// Ends the faults. Within half a minute, all nodes must agree on a consistent map. An earlier agreement must last.
    static void assertReached(BusSimulation run) {
        run.endFaults();
        int stable = 0;
        for (int second = 0; second < MAX_SECONDS && stable < STABLE_SECONDS; second++) {
            run.network().pass(1000);
            stable = violation(run).isEmpty() ? stable + 1 : 0;
        }
        violation(run).ifPresent(text -> {
            throw new AssertionError("%s seconds after the faults have ended, %s".formatted(MAX_SECONDS, text));
        });
    }

    private static Optional<String> violation(BusSimulation run) {
        List<String> hosts = List.copyOf(run.nodes().keySet());
        return Stream.concat(hosts.stream().map(host -> disagreement(run, hosts.getFirst(), host)),
                hosts.stream().map(host -> inconsistency(run, host))).flatMap(Optional::stream).findFirst();
    }

    private static Optional<String> disagreement(BusSimulation run, String one, String other) {
        List<String> first = lines(run.view(one).map());
        List<String> second = lines(run.view(other).map());
        return first.equals(second) ? Optional.empty() : Optional.of("the maps must be equal, but\n%s has %s\n%s has %s"
                .formatted(one, without(first, second), other, without(second, first)));
    }

    private static List<String> without(List<String> lines, List<String> others) {
        return lines.stream().filter(line -> !others.contains(line)).toList();
    }

    private static Optional<String> inconsistency(BusSimulation run, String host) {
        ClusterMap map = run.view(host).map();
        Optional<String> source = run.nodes().get(host).replicationSource();
        String rule;
        if (!run.view(host).health().isUp() || !map.nodes().stream().allMatch(ClusterNode::isReachable)) {
            rule = "the cluster must be up, and no node suspected";
        } else if (map.voters().stream().map(ClusterNode::configEpoch).distinct().count() < map.voters().size()) {
            rule = "the masters' config epochs must differ";
        } else if (!source.equals(map.myself().master().map(ClusterNode::ip))) {
            rule = "the map must agree with the server, which replicates " + source.orElse("no node");
        } else {
            return Optional.empty();
        }
        return Optional.of("%s, but %s has\n%s".formatted(rule, host, String.join("\n", lines(map))));
    }

    private static List<String> lines(ClusterMap map) {
        return Stream.concat(map.nodes().stream().map(Convergence::line).sorted(),
                Stream.of("current epoch " + map.epochs().current())).toList();
    }

    private static String line(ClusterNode node) {
        List<NodeFlag> flags = node.flags().stream().filter(flag -> flag.isShown() && flag != NodeFlag.MYSELF).toList();
        return "%s: %s%s, shard %s, epoch %s, slots %s".formatted(Topology.name(node.id()), flags,
                node.master().map(master -> " of " + Topology.name(master.id())).orElse(""), Topology.name(node.shardId()),
                node.masterOrSelf().configEpoch(), ClusterMap.rangesOf(node));
    }
}
