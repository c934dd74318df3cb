package readis.cluster;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/// Reads the text of a [NodesFile] (law CLU-4; Redis: `clusterLoadConfig`).
final class NodesReader {

    private static final int FIRST_SLOT = 8;
    private static final Pattern WHITESPACE = Pattern.compile("\\s+");

    private final ClusterMap map;
    private final long now;
    private final boolean isBusTls;

    private NodesReader(ClusterMap map, long now, boolean isBusTls) {
        this.map = map;
        this.now = now;
        this.isBusTls = isBusTls;
    }

    /// Fills an empty map from `text`.
    ///
    /// @param now in Unix ms
    /// @param isBusTls whether the single port in a file of Redis 7.0 or earlier is a TLS port
    /// @throws IllegalArgumentException whose message is the corrupt line
    static void read(String text, ClusterMap map, long now, boolean isBusTls) {
        NodesReader reader = new NodesReader(map, now, isBusTls);
        text.lines().filter(line -> !line.isBlank()).forEach(line -> {
            try {
                reader.readLine(Arrays.asList(WHITESPACE.split(line.strip(), -1)));
            } catch (IllegalArgumentException | IndexOutOfBoundsException corrupt) {
                throw new IllegalArgumentException(line, corrupt);
            }
        });
        if (!map.hasMyself()) {
            throw new IllegalArgumentException("no node is marked as myself");
        }
        map.nodes().forEach(node -> node.setShardId(node.masterOrSelf().shardId()));
        map.epochs().observe(map.maxEpoch());
    }

    private void readLine(List<String> words) {
        if (words.getFirst().equalsIgnoreCase("vars")) {
            readVariables(words);
            return;
        }
        ClusterNode node = node(words.getFirst());
        readAddress(node, words.get(1));
        for (String flag : words.get(2).split(",", -1)) {
            if (!flag.equalsIgnoreCase("noflags")) {
                node.set(NodeFlag.of(flag).orElseThrow(() -> new IllegalArgumentException(flag)), true);
            }
        }
        if (node.is(NodeFlag.MYSELF)) {
            if (map.hasMyself()) {
                throw new IllegalArgumentException("a second node is marked as myself");
            }
            map.setMyself(node);
        }
        if (!words.get(3).equals("-")) {
            node.follow(node(words.get(3)));
        }
        node.failedSince = node.is(NodeFlag.FAIL) ? now : 0;
        node.pingSent = words.get(4).equals("0") ? 0 : now;
        node.lastPong = words.get(5).equals("0") ? 0 : now;
        node.setConfigEpoch(node.master().isPresent() ? 0 : Long.parseLong(words.get(6)));
        words.subList(FIRST_SLOT, words.size()).forEach(slots -> readSlots(node, slots));
    }

    /// Ignores unknown variables, which later versions may write.
    private void readVariables(List<String> words) {
        for (int i = 1; i < words.size(); i += 2) {
            long value = Long.parseLong(words.get(i + 1));
            switch (words.get(i)) {
                case "currentEpoch" -> map.epochs().observe(value);
                case "lastVoteEpoch" -> map.epochs().recordVote(value);
                case "awaitingSync" -> map.setAwaitingSync(value != 0);
                default -> { }
            }
        }
    }

    /// Finds or creates the node: a line may refer to a node that is defined further down.
    private ClusterNode node(String id) {
        if (!NodesFile.isId(id)) {
            throw new IllegalArgumentException(id);
        }
        return map.node(id).orElseGet(() -> map.add(id, id));
    }

    /// `ip:port@bus-port,host,name=value,...`; older versions write only `ip:port`.
    private void readAddress(ClusterNode node, String text) {
        String[] parts = text.split(",", -1);
        int colon = parts[0].lastIndexOf(':');
        String[] ports = parts[0].substring(colon + 1).split("@", -1);
        Map<String, String> fields = new HashMap<>();
        for (int i = 2; i < parts.length; i++) {
            String[] field = parts[i].split("=", 2);
            fields.put(field[0], field[1]);
        }
        if (!Set.of("shard-id", "nodename", "tcp-port", "tls-port").containsAll(fields.keySet())) {
            throw new IllegalArgumentException(text);
        }
        // The port in the address is of the kind that no field names.
        boolean isTlsFirst = !fields.containsKey("tls-port") && (fields.containsKey("tcp-port") || isBusTls);
        int port = Integer.parseInt(fields.getOrDefault("tcp-port", isTlsFirst ? "0" : ports[0]));
        int tlsPort = Integer.parseInt(fields.getOrDefault("tls-port", isTlsFirst ? ports[0] : "0"));
        int busPort = ports.length > 1 ? Integer.parseInt(ports[1]) : (isBusTls ? tlsPort : port) + Ports.BUS_OFFSET;
        node.setAddress(parts[0].substring(0, colon), new Ports(port, tlsPort, busPort));
        node.setNames(parts.length > 1 ? parts[1] : "", fields.getOrDefault("nodename", ""));
        node.setShardId(fields.getOrDefault("shard-id", node.shardId()));
    }

    /// `7`, `0-5460`, `[93->-id]` (migrating to that node) or `[77-<-id]` (importing from it).
    private void readSlots(ClusterNode node, String text) {
        if (text.startsWith("[")) {
            int dash = text.indexOf('-');
            int slot = Objects.checkIndex(Integer.parseInt(text.substring(1, dash)), HashSlot.COUNT);
            ClusterNode other = node(text.substring(dash + 3, text.length() - 1));
            if (text.charAt(dash + 1) == '>') {
                map.startMigrating(slot, other);
            } else {
                map.startImporting(slot, other);
            }
            return;
        }
        String[] ends = text.split("-", -1);
        int first = Integer.parseInt(ends[0]);
        int last = Integer.parseInt(ends[ends.length - 1]);
        for (int slot = first; slot <= last; slot++) {
            map.assign(slot, node);
        }
    }
}
