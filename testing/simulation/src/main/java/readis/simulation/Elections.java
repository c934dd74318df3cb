package readis.simulation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Checks votes and winners in the logs of sentinels and cluster nodes (law SIM-3). This memory survives their restarts.
final class Elections {

    private record Vote(String voter, String candidate, long epoch) {
    }

    private final int masters;
    private final int sentinels;
    private final Consumer<String> violation;
    private final Set<Vote> votes = new LinkedHashSet<>();
    private final Map<String, String> facts = new HashMap<>();
    private final Map<String, String> ids = new HashMap<>();
    private final Map<String, Long> epochs = new HashMap<>();
    private final Map<String, Long> candidacies = new HashMap<>();
    private final Set<String> forced = new HashSet<>();

    /// @param masters how many votes a node has per epoch: a sentinel has one for each master that it monitors
    Elections(int masters, int sentinels, Consumer<String> violation) {
        this.masters = masters;
        this.sentinels = sentinels;
        this.violation = violation;
    }

    /// A sentinel's current epoch.
    long epoch(String node) {
        return epochs.getOrDefault(node, 0L);
    }

    /// SENTINEL FAILOVER needs no votes.
    void force(String node) {
        forced.add(node);
    }

    void logged(String node, String line) {
        List<String> words = List.of(line.split(" "));
        if (line.startsWith("+vote-for-leader ")) {
            count(new Vote(node, words.get(1), Long.parseLong(words.getLast())));
        } else if (line.startsWith("Failover auth granted to ")) {
            count(new Vote(node, words.get(4), Long.parseLong(words.getLast())));
        } else if (line.startsWith("configEpoch set to ") && line.endsWith("after successful failover")) {
            unique("election: two winners in epoch " + words.get(3), node);
        } else if (line.startsWith("Sentinel ID is ")) {
            ids.put(node, words.getLast());
        } else if (line.startsWith("+new-epoch ")) {
            epochs.put(node, Long.valueOf(words.getLast()));
        } else if (line.startsWith("+try-failover ")) {
            candidacies.put(node + " " + words.get(2), epoch(node));
        } else if (line.startsWith("+elected-leader ") && !forced.remove(node)) {
            elected(node, words.get(2));
        }
    }

    private void count(Vote vote) {
        votes.add(vote);
        if (votes.stream().filter(other -> other.voter().equals(vote.voter()) && other.epoch() == vote.epoch())
                .count() > masters) {
            violation.accept("vote: " + vote.voter() + " voted twice in epoch " + vote.epoch());
        }
    }

    /// A sentinel's latest vote about one of several masters, which its log does not name.
    void voted(String node, String master, String candidate, String epoch) {
        unique("vote: " + node + " voted twice about " + master + " in epoch " + epoch, candidate);
    }

    /// A candidate moves on to newer epochs, so the log does not say in which one it has won.
    private void elected(String node, String master) {
        long first = candidacies.getOrDefault(node + " " + master, 0L);
        Map<Long, Long> tally = votes.stream()
                .filter(vote -> vote.candidate().equals(ids.get(node)) && vote.epoch() >= first)
                .collect(Collectors.groupingBy(Vote::epoch, Collectors.counting()));
        List<Long> won = tally.keySet().stream().filter(epoch -> tally.get(epoch) > sentinels / 2).toList();
        if (won.isEmpty()) {
            violation.accept("election: " + node + " leads the failover of " + master + " without a majority");
        } else if (won.size() == 1) {
            unique("election: two winners for " + master + " in epoch " + won.getFirst(), node);
        }
    }

    private void unique(String subject, String value) {
        String earlier = facts.putIfAbsent(subject, value);
        if (earlier != null && !earlier.equals(value)) {
            violation.accept(subject + " (" + earlier + " and " + value + ")");
        }
    }
}
