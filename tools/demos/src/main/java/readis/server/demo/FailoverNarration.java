package readis.server.demo;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// Describes sentinel events in sentences. Several sentinels publish the same event, so duplicates are dropped. Thread-safe.
final class FailoverNarration {

    private final Set<String> seen = new HashSet<>();

    /// Starts a new failover, in which events may repeat.
    synchronized void reset() {
        seen.clear();
    }

    /// The sentence for an event; empty for duplicates and minor events.
    ///
    /// @param event the channel, such as `+sdown`
    /// @param message the payload: `type name ip port ...`
    synchronized Optional<String> describe(String event, String message) {
        String[] words = message.split(" ", -1);
        String port = words.length > 3 ? words[3] : "";
        String text = switch (event) {
            case "+sdown" -> words[0].equals("master")
                    ? "A sentinel's PING times out: the master is subjectively down. It asks the other sentinels." : "";
            case "+odown" -> "A quorum of two sentinels agrees: the master is objectively down.";
            case "+try-failover" -> "One sentinel starts an election and requests votes.";
            case "+elected-leader" -> "It wins a majority and leads the failover in this epoch.";
            case "+selected-slave" -> "The leader selects the replica at port " + port + " and promotes it.";
            case "+promoted-slave" -> "Port " + port + " is the new master. Sentinels now send clients there.";
            case "+slave-reconf-done" -> "Port " + port + " replicates the new master.";
            case "-sdown" -> words[0].equals("slave") ? "Port " + port + " is reachable again." : "";
            case "+convert-to-slave" -> "Port " + port + " still acts as a master, so a sentinel makes it a replica.";
            default -> "";
        };
        return !text.isEmpty() && seen.add(text) ? Optional.of(text) : Optional.empty();
    }
}
