package readis.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// The four kinds of deployment, each of which turns a seed into a [Script].
public enum Scenario {
    STANDALONE("a"), REPLICATION("a b c"), SENTINEL("a b c | s1 s2 s3"), CLUSTER("a b c | d e f");

    private final String nodes;

    Scenario(String nodes) {
        this.nodes = nodes;
    }

    public static Optional<Scenario> named(String word) {
        return Stream.of(values()).filter(scenario -> scenario.word().equals(word)).findFirst();
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    String nodes() {
        return nodes;
    }

    public Script script(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        String topology = nodes + (this == STANDALONE ? "" : pick(random, "", "", " x", " x y"));
        List<String> lines = new ArrayList<>(List.of("seed " + seed, word() + " " + topology,
                "config appendonly " + pick(random, "yes", "yes", "no"),
                "config appendfsync " + pick(random, "always", "everysec"),
                "config aof-use-rdb-preamble " + pick(random, "yes", "no"),
                "config repl-diskless-sync " + pick(random, "yes", "no"),
                "config repl-diskless-load " + pick(random, "disabled", "swapdb"),
                "config repl-backlog-size " + pick(random, "16kb", "1mb"), "load", "wait 500ms"));
        if (this == CLUSTER) {
            lines.add("migrate list0 " + pick(random, "a", "b", "c") + "\nwait 1s");
        }
        String[] names = topology.split("[ |]+");
        for (int i = random.nextInt(2, 5); i > 0; i--) {
            lines.add(fault(random, names));
            lines.add(aimedFault(random));
            lines.add("wait " + random.nextInt(3000) + "ms\nheal\nwait " + random.nextInt(2000) + "ms");
        }
        return Script.parse(String.join("\n", lines));
    }

    private String fault(SplittableRandom random, String[] names) {
        String node = pick(random, names);
        String pause = "\nwait " + random.nextInt(1500) + "ms\n";
        String restart = pick(random, "crash ", "kill ") + node + pause + "restart " + node;
        return this == STANDALONE ? restart + pause : pick(random, restart, "cut " + node + " " + pick(random, names),
                "delay " + node + " " + random.nextInt(300) + "ms", "throttle " + node + " " + random.nextInt(5, 100),
                "reset " + node + " " + random.nextInt(1, 3000));
    }

    /// Provokes a snapshot, a sync or an election, and often crashes a participant in the middle of it.
    private String aimedFault(SplittableRandom random) {
        String crash = "\nwait " + random.nextInt(8) + "ms\ncrash it\nrestart it";
        String outage = pick(random, "crash master", "pause master", "partition master | " + nodes.replace("| ", ""));
        return switch (this) {
            case STANDALONE -> "a> " + pick(random, "BGSAVE", "BGREWRITEAOF") + crash;
            case REPLICATION -> pick(random, outage, "master> FAILOVER TIMEOUT 1000", "b> BGSAVE" + crash,
                    "crash b\nrestart b\nuntil Full resync" + crash, "master> CLIENT KILL TYPE replica");
            case SENTINEL -> outage + "\nuntil +vote-for-leader" + pick(random, "", "", crash);
            case CLUSTER -> outage + "\nuntil Failover auth granted" + pick(random, "", crash);
        };
    }

    private static String pick(SplittableRandom random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
