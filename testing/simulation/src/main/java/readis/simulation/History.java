package readis.simulation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Checks the appends to each key. Every append adds a unique token and returns the whole value, so no search is needed: a
/// value must end in its token, repeat none, and extend the value of the last append acknowledged before it began.
/// Concurrent appends must be ordered one way or the other. A value that breaks the order needs a [Risk] to explain it.
final class History {

    record Append(String key, String token, String node, long start, long end, List<String> value) {
    }

    /// A reason why `node` may lack writes that it acknowledged before `time`.
    record Risk(String node, long time, String reason) {
    }

    private final Map<String, Append> latest = new HashMap<>();
    private final List<Risk> risks = new ArrayList<>();
    private final Consumer<String> violation;
    private final BiConsumer<String, String> lost;

    History(Consumer<String> violation, BiConsumer<String, String> lost) {
        this.violation = violation;
        this.lost = lost;
    }

    void allow(Risk risk) {
        risks.add(risk);
    }

    void acknowledged(Append append) {
        List<String> value = append.value();
        if (!value.getLast().equals(append.token()) || Set.copyOf(value).size() < value.size()) {
            violation.accept("history: appending " + append.token() + " to " + append.key() + " gave " + value);
        }
        Append before = latest.getOrDefault(append.key(), append);
        int common = Arrays.mismatch(before.value().toArray(), value.toArray());
        if (common == value.size() && append.start() <= before.end()) {
            return;
        }
        latest.put(append.key(), append);
        if (common >= 0 && common < before.value().size()) {
            explain(before, append, before.value().size() - common);
        }
    }

    private void explain(Append before, Append after, int missing) {
        String loss = "%s on %s lacks %d append(s) seen on %s".formatted(after.key(), after.node(), missing, before.node());
        long start = Math.min(before.start(), after.start());
        boolean moved = !before.node().equals(after.node());
        risks.reversed().stream().filter(risk -> moved
                        || (risk.node().equals(after.node()) && risk.time() >= start))
                .findFirst().ifPresentOrElse(risk -> lost.accept(after.node(), loss + ": "
                        + (moved ? "the master changed, and replication is asynchronous" : risk.reason())),
                        () -> violation.accept("history: " + loss + ", which no crash or failover explains"));
    }
}
