package readis.cluster;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import readis.protocol.RandomId;

/// Formats `nodes.conf`, the saved [ClusterMap], and the nearly identical reply to CLUSTER NODES
/// (Redis: `clusterGenNodeDescription`). [NodesReader] restores what it saves (law CLU-4).
///
///     <id> <ip:port@bus-port[,host]> <flags> <master or -> <ping> <pong> <epoch> <link> <slots> ...
///     vars currentEpoch 3 lastVoteEpoch 0
///
/// After the host name, the file adds fields that CLUSTER NODES omits: `,tls-port=0,nodename=...,shard-id=...`.
/// While a replica [awaits a sync][ClusterMap#isAwaitingSync], the last line ends with `awaitingSync 1`, which Redis skips.
final class NodesFile {

    private NodesFile() {
    }

    /// The whole file.
    static String text(ClusterMap map, Predicate<ClusterNode> isConnected) {
        return map.nodes().stream().filter(node -> !node.is(NodeFlag.HANDSHAKE))
                .map(node -> line(map, node, isConnected.test(node), node.ports().port(),
                        node.hostName() + auxiliaryFields(node)) + "\n")
                .collect(Collectors.joining())
                + "vars currentEpoch %s lastVoteEpoch %s".formatted(map.epochs().current(), map.epochs().lastVote())
                + (map.isAwaitingSync() ? " awaitingSync 1\n" : "\n");
    }

    private static String auxiliaryFields(ClusterNode node) {
        String nickname = node.nickname().isEmpty() ? "" : ",nodename=" + node.nickname();
        return ",tls-port=" + node.ports().tlsPort() + nickname + ",shard-id=" + node.shardId();
    }

    /// One line of CLUSTER NODES, with the TLS port for a TLS client.
    static String line(ClusterMap map, ClusterNode node, boolean isConnected, boolean isTls) {
        return line(map, node, isConnected, node.ports().clientPort(isTls), node.hostName());
    }

    private static String line(ClusterMap map, ClusterNode node, boolean isConnected, int port, String names) {
        String flags = node.flags().stream().filter(NodeFlag::isShown).map(NodeFlag::toString)
                .collect(Collectors.joining(","));
        return String.join(" ", List.of(node.id(),
                node.ip() + ":" + port + "@" + node.ports().busPort() + (names.isEmpty() ? "" : "," + names),
                flags.isEmpty() ? "noflags" : flags,
                node.master().map(ClusterNode::id).orElse("-"),
                String.valueOf(node.pingSent), String.valueOf(node.lastPong),
                String.valueOf(node.masterOrSelf().configEpoch()),
                node == map.myself() || isConnected ? "connected" : "disconnected")) + slots(map, node);
    }

    private static String slots(ClusterMap map, ClusterNode node) {
        String served = ClusterMap.rangesOf(node).stream().map(range -> " " + range).collect(Collectors.joining());
        return node != map.myself() ? served
                : served + map.openSlots().stream().map(slot -> openSlot(map, slot)).collect(Collectors.joining());
    }

    private static String openSlot(ClusterMap map, int slot) {
        return map.migratingTo(slot).map(node -> " [%s->-%s]".formatted(slot, node.id()))
                .or(() -> map.importingFrom(slot).map(node -> " [%s-<-%s]".formatted(slot, node.id()))).orElse("");
    }

    /// Whether `text` has the form of an id.
    static boolean isId(String text) {
        return text.length() == RandomId.LENGTH && text.chars().allMatch(c -> c >= '0' && c <= '9'
                || c >= 'a' && c <= 'z');
    }
}
