package readis.cluster;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.protocol.RandomId;

/// A cluster in short form, from which tests make each node's `nodes.conf`.
///
/// @param lines `name flags master epoch slots...`, such as `a master - 1 0-99` or `d slave a 0`. A node's name is also its
///         address, and its ID is the name padded with zeros.
record Topology(List<String> lines) {

    static final Ports PORTS = new Ports(6379, 0, 16_379);
    /// Three masters with two slots each, and two replicas of `a`.
    static final Topology SMALL = of("a master - 1 0-1", "b master - 2 2-3", "c master - 3 4-5", "d slave a 0",
            "e slave a 0");
    private static final Pattern TIMES_EPOCH_AND_LINK = Pattern.compile(" \\d+ \\d+ (\\d+) (dis)?connected");

    static Topology of(String... lines) {
        return new Topology(List.of(lines));
    }

    /// Adds these lines, or replaces the lines of the same nodes.
    Topology with(String... changes) {
        Map<String, String> byName = new LinkedHashMap<>();
        Stream.concat(lines.stream(), Stream.of(changes)).forEach(line -> byName.put(line.split(" ", 2)[0], line));
        return new Topology(List.copyOf(byName.values()));
    }

    List<String> names() {
        return lines.stream().map(line -> line.split(" ", 2)[0]).toList();
    }

    @Override
    public String toString() {
        return String.join(", ", lines);
    }

    static String id(String name) {
        return "0".repeat(RandomId.LENGTH - name.length()) + name;
    }

    static String name(String id) {
        return id.replaceFirst("^0+", "");
    }

    String file(String myself) {
        return lines.stream().map(line -> (line + " ").split(" ", 5))
                .map(words -> "%s %s:6379@16379 %s%s %s 0 0 %s connected %s\n".formatted(id(words[0]), words[0],
                        words[0].equals(myself) ? "myself," : "", words[1], words[2].equals("-") ? "-" : id(words[2]),
                        words[3], words[4])).collect(Collectors.joining());
    }

    /// The sorted lines of a `nodes.conf`, without heartbeat times and link states, which need not survive a restart.
    static List<String> durable(String file) {
        return TIMES_EPOCH_AND_LINK.matcher(file).replaceAll(" $1").lines().sorted().toList();
    }

    static List<String> durable(ClusterMap map) {
        return durable(NodesFile.text(map, _ -> true));
    }
}
