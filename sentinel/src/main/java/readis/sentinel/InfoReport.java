package readis.sentinel;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import readis.sentinel.Instance.Role;

/// A parsed INFO reply. Malformed lines are ignored.
///
/// @param replicas the host and port of each replica that the server lists
/// @param fields all other `name:value` lines
record InfoReport(List<Map.Entry<String, Integer>> replicas, Map<String, String> fields) {

    /// `slave0:ip=127.0.0.1,port=6380,...`; before Redis 2.8 `slave0:127.0.0.1,6380,...`
    private static final Pattern REPLICA = Pattern.compile("slave[0-9]+:(?:ip=)?([^,]+),(?:port=)?([0-9]{1,5})(?:,.*)?");
    private static final int ID_DIGITS = 40;

    static InfoReport of(String info) {
        InfoReport report = new InfoReport(new ArrayList<>(), new HashMap<>());
        info.lines().forEach(report::add);
        return report;
    }

    private void add(String line) {
        Matcher replica = REPLICA.matcher(line);
        if (replica.matches()) {
            replicas.add(Map.entry(replica.group(1), Integer.valueOf(replica.group(2))));
        } else if (line.contains(":")) {
            fields.put(line.substring(0, line.indexOf(':')), line.substring(line.indexOf(':') + 1));
        }
    }

    /// The run ID, which changes whenever the server restarts.
    Optional<String> id() {
        return field("run_id").filter(digits -> digits.length() >= ID_DIGITS).map(digits -> digits.substring(0, ID_DIGITS));
    }

    Optional<Role> role() {
        return field("role").flatMap(word -> switch (word) {
            case "master" -> Optional.of(Role.MASTER);
            case "slave" -> Optional.of(Role.REPLICA);
            default -> Optional.empty();
        });
    }

    Optional<String> field(String name) {
        return Optional.ofNullable(fields.get(name));
    }

    /// A numeric field, or `absent` if the reply lacks it.
    long number(String name, long absent) {
        return field(name).map(LenientNumbers::toLong).orElse(absent);
    }
}
