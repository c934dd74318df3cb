package readis.server.demo;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// Says in plain words what the events of sentinels mean. Three sentinels tell of the same things: each is told once.
///
/// May be used by several threads.
final class SentinelStory {

    private final Set<String> told = new HashSet<>();

    /// From now on everything is news again.
    synchronized void beginAnew() {
        told.clear();
    }

    /// What an event means to a person.
    ///
    /// @param event such as `+sdown`
    /// @param message as the sentinel has sent it
    /// @return what to tell a person; empty when it is no news, or of no interest
    synchronized Optional<String> tell(String event, String message) {
        String[] words = message.split(" ", -1);
        String port = words.length > 3 ? words[3] : "";
        String text = switch (event) {
            case "+sdown" -> words[0].equals("master")
                    ? "A sentinel has heard nothing from the master for too long. It asks the others." : "";
            case "+odown" -> "Two of three sentinels say so: the master is down.";
            case "+try-failover" -> "One of them wants to act, and asks for votes.";
            case "+elected-leader" -> "It has a majority, so nobody else will act.";
            case "+selected-slave" -> "It chooses the replica at port " + port + ", and tells it to be the master.";
            case "+promoted-slave" -> "Port " + port + " is a master now. Clients that ask a sentinel are sent there.";
            case "+slave-reconf-done" -> "The replica at port " + port + " follows it.";
            case "-sdown" -> words[0].equals("slave") ? "Port " + port + " answers again, and believes to be a master." : "";
            case "+convert-to-slave" -> "A sentinel tells port " + port + " who the master is. It becomes a replica.";
            default -> "";
        };
        return !text.isEmpty() && told.add(text) ? Optional.of(text) : Optional.empty();
    }
}
