package readis.simulation;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The four kinds of deployment, each of which turns a seed into a [Script].
public enum Scenario {
    STANDALONE, REPLICATION, SENTINEL, CLUSTER;

    public static Optional<Scenario> named(String word) {
        return Stream.of(values()).filter(scenario -> scenario.word().equals(word)).findFirst();
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// The topologies of random runs.
    List<String> topologies() {
        return switch (this) {
            case STANDALONE -> List.of("a");
            case REPLICATION -> List.of("a b c", "a b", "a b c d");
            case SENTINEL -> List.of("a b c | s1 s2 s3", "a b | s1 s2 s3", "a b c | s1 s2 s3 s4 s5", "a b c, d e | s1 s2 s3",
                    "a b, c d, e f | s1 s2 s3", "a b c | s1 s2 s3 s4");
            case CLUSTER -> List.of("a b c | d e f", "a b c | d e f g", "a b c | d e f g h", "a b c d | e f");
        };
    }

    public Script script(long seed) {
        return new ScriptGenerator(this, seed).script();
    }
}
