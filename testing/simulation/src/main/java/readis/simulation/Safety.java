package readis.simulation;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Invariants over what the nodes report. This memory survives their restarts.
final class Safety {

    private static final Pattern VOTE = Pattern.compile("(?:\\+vote-for-leader|Failover auth granted to) (\\w+).* (\\d+)$");
    private static final Pattern WIN = Pattern.compile("configEpoch set to (\\d+) after successful failover");

    private final Map<String, String> facts = new HashMap<>();
    private final Map<String, String> epochs = new HashMap<>();
    private final Map<String, String> candidacies = new HashMap<>();
    private final Consumer<String> violation;

    Safety(Consumer<String> violation) {
        this.violation = violation;
    }

    void data(String position, String digest) {
        unique("divergence: two datasets for replication ID " + position, digest);
    }

    /// A sentinel's current epoch.
    String epoch(String node) {
        return epochs.getOrDefault(node, "0");
    }

    void logged(String node, String line) {
        Matcher vote = VOTE.matcher(line);
        Matcher win = WIN.matcher(line);
        if (vote.find()) {
            unique("vote: " + node + " voted twice in epoch " + vote.group(2), vote.group(1));
        } else if (win.find()) {
            unique("election: two winners in epoch " + win.group(1), node);
        } else if (line.startsWith("+new-epoch ")) {
            epochs.put(node, line.substring(line.indexOf(' ') + 1));
        } else if (line.startsWith("+try-failover")) {
            candidacies.put(node, epoch(node));
        } else if (line.startsWith("+elected-leader")) {
            unique("election: two winners in epoch " + candidacies.get(node), node);
        } else if (line.contains("This is a bug of Readis") || line.contains("== CRITICAL ==")) {
            violation.accept("exception: " + node + " logged " + line);
        }
    }

    private void unique(String subject, String value) {
        String earlier = facts.putIfAbsent(subject, value);
        if (earlier != null && !earlier.equals(value)) {
            violation.accept(subject + " (" + earlier + " and " + value + ")");
        }
    }
}
