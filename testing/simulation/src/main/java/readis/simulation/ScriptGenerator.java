package readis.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Turns a seed into a script of a few episodes. Each episode injects some random faults, provokes a snapshot, a sync, an
/// election or a migration, and strikes in the middle of it: uniformly random faults would rarely hit those milliseconds.
///
/// Steps are drawn from a grammar. `{RULE}` is one of the rule's alternatives, `{a/b}` one of two words, `{1-9}` a number.
/// A PING only serves to make its node `it`.
final class ScriptGenerator {

    private static final Pattern CHOICE = Pattern.compile("\\{([^{}]+)}");
    private static final List<String> SETTINGS = List.of("appendfsync {always/always/everysec/everysec/no}",
            "aof-use-rdb-preamble {yes/no}", "auto-aof-rewrite-min-size {16kb/64mb}", "save {2/3600} 1",
            "client-output-buffer-limit pubsub 8kb 0 0");
    private static final List<String> REPLICATION_SETTINGS = List.of("repl-diskless-sync {yes/no}",
            "repl-diskless-load {disabled/disabled/swapdb/on-empty-db}", "repl-backlog-size {16kb/1mb}",
            "client-output-buffer-limit replica {16kb/1mb} 0 0");

    private final Scenario scenario;
    private final long seed;
    private final SplittableRandom random;
    private final Map<String, List<String>> rules = new HashMap<>();

    ScriptGenerator(Scenario scenario, long seed) {
        this.scenario = scenario;
        this.seed = seed;
        random = new SplittableRandom(seed);
    }

    Script script() {
        String header = "seed " + seed + "\n" + scenario.word() + " " + pick(scenario.topologies())
                + (scenario != Scenario.STANDALONE && random.nextInt(3) == 0 ? "\nhostnames" : "");
        defineFaults(Script.parse(header));
        defineEpisodes();
        List<String> lines = new ArrayList<>(List.of(header));
        if (random.nextInt(3) > 0) {
            lines.add("config appendonly yes");
        }
        SETTINGS.forEach(setting -> lines.add("config " + setting));
        if (scenario != Scenario.STANDALONE) {
            REPLICATION_SETTINGS.forEach(setting -> lines.add("config " + setting));
        }
        lines.add("load; wait {200-1200}ms");
        if (lines.contains("config appendonly yes")) {
            lines.add("{///a> BGREWRITEAOF; wait {0-50}ms; a> DEBUG LOADAOF}");
        }
        if (scenario == Scenario.CLUSTER) {
            lines.add("config cluster-require-full-coverage {yes/no}");
            lines.add(pick(List.of("{MIGRATE}", "{RESHARD}", "jitter a {200-400}ms; d> CLUSTER FAILOVER; wait 3100ms")));
        }
        int faultRate = random.nextInt(1, 5);
        for (int i = random.nextInt(2, 4); i > 0; i--) {
            lines.add("{FAULT};".repeat(random.nextInt(faultRate + 1)) + "{" + scenario + "}");
            lines.add("wait {0-2500}ms; heal; wait {0-1500}ms");
        }
        return Script.parse(expand(String.join("\n", lines)).replace(';', '\n'));
    }

    private void defineFaults(Script topology) {
        List<String> all = Stream.concat(topology.first().stream(), topology.second().stream()).toList();
        rules.put("NODE", all);
        rules.put("DATA", scenario == Scenario.SENTINEL ? topology.first() : all);
        rules.put("VOTER", scenario == Scenario.SENTINEL ? topology.second() : topology.first());
        rule("ALL", String.join(" ", all));
        rule("MASTERS_DIE", topology.groups().stream().map(group -> "crash " + group.getFirst())
                .collect(Collectors.joining(";")));
        rule("STOP", "crash", "crash", "kill");
        rule("ADMIN", "BGSAVE", "BGREWRITEAOF", "SAVE", "DEBUG RELOAD", "FLUSHALL", "CONFIG REWRITE", "SHUTDOWN",
                "CLIENT PAUSE {1-800} {WRITE/ALL}", "CONFIG SET {hash/set/zset}-max-listpack-entries 1");
        rule("FAULT", "{DATA}> {ADMIN}", "{DATA}> {ADMIN}", "skew {NODE} {/-}{1-1500}ms", "slow {NODE} {1-300}ms",
                "in {0-1000}ms fill {DATA}", "{NODE}> PING; {CRASH}", "in {0-2000}ms pause {NODE}");
        rule("CRASH", "{STOP} it; wait {0-300}ms; restart it", "{STOP} it after {1-20}; wait {1-400}ms; restart it");
        rule("STRIKE", "{CRASH}", "{CRASH}", "{CRASH}; {CRASH}", "fill {DATA}", "pause it", "{FAULT}");
        if (scenario != Scenario.STANDALONE) {
            rule("FAULT", "cut {NODE} {NODE}", "partition {NODE} {NODE} | {ALL}", "delay {NODE} {1-600}ms",
                    "jitter {NODE} {1-300}ms", "throttle {NODE} {2-100}", "reset {NODE} {1-3000}");
            rule("STRIKE", "partition it | {ALL}", "reset {it/master} {1-1000}", "{STOP} master after {1-9}");
        }
        if (topology.usesHostnames()) {
            String outage = all.stream().map(node -> "unresolve " + node).collect(Collectors.joining(";"));
            rule("FAULT", "unresolve {NODE}", "unresolve {NODE}; unresolve {NODE}", outage + "; {NODE}> PING; {CRASH}");
        }
    }

    private void defineEpisodes() {
        rule("STANDALONE", "a> {BGSAVE/BGREWRITEAOF}; wait {0-8}ms; {STRIKE}", "wait {0-4000}ms; {CRASH}",
                "{STOP} a after {1-25}; a> {ADMIN}", "{STOP} a; crash a after {1-6}; restart a");
        rule("RESYNC", "replica> PING; crash it; {/slow it {1-600}ms/delay master {1-600}ms}; restart it;"
                + "until Full resync");
        rule("OUTAGE", "{STOP} master", "pause master", "partition master | {ALL}");
        rule("REPLICATION", "{OUTAGE}", "{RESYNC}; wait {0-8}ms; {STRIKE}", "{RESYNC}; wait {0-50}ms; it> REPLICAOF NO ONE",
                "master> FAILOVER TIMEOUT 1000; {/{STRIKE}}", "master> CLIENT KILL TYPE replica; {STRIKE}",
                "pause b; master> {FLUSHALL/{ADMIN}}; wait {0-500}ms; resume b; b> PING; {CRASH}", "{RESYNC}");
        rule("SENTINEL", "{OUTAGE}; wait 2s", "{OUTAGE}; until {SENTINEL_STAGE}; {STRIKE}", "{MASTERS_DIE}; wait 2s",
                "{OUTAGE}; until +odown; crash {VOTER} after {1-12}", "{RESYNC}; {OUTAGE}; wait 2s");
        rule("SENTINEL_STAGE", "+vote-for-leader", "+elected-leader", "MASTER MODE", "+promoted-slave");
        rule("MIGRATE", "migrate {" + String.join("/", Workload.KEYS) + "} {VOTER}");
        rule("RESHARD", "{VOTER}> PING;" + Workload.KEYS.stream().map(key -> "migrate " + key + " it;")
                .collect(Collectors.joining()) + "{NODE}> PING; {CRASH}");
        rule("CLUSTER", "{OUTAGE}; wait 2s", "{OUTAGE}; until {CLUSTER_STAGE}; {STRIKE}",
                "{OUTAGE}; until {CLUSTER_STAGE}; {MIGRATE}", "in {0-300}ms {crash/pause} {VOTER}; {MIGRATE}; wait 2s",
                "replica> CLUSTER FAILOVER{// FORCE}; {{MIGRATE}/{STRIKE}}", "{RESYNC}; {OUTAGE}; wait 2s");
        rule("CLUSTER_STAGE", "Starting a failover election", "Failover auth granted", "Failover election won");
    }

    private void rule(String name, String... alternatives) {
        rules.computeIfAbsent(name, _ -> new ArrayList<>()).addAll(List.of(alternatives));
    }

    /// Replaces the innermost braces until none is left.
    private String expand(String text) {
        String next = CHOICE.matcher(text).replaceAll(choice -> choose(choice.group(1)));
        return next.equals(text) ? text : expand(next);
    }

    private String choose(String choice) {
        if (choice.matches("\\d+-\\d+")) {
            String[] ends = choice.split("-", 2);
            return Integer.toString(random.nextInt(Integer.parseInt(ends[0]), Integer.parseInt(ends[1]) + 1));
        }
        return pick(rules.getOrDefault(choice, List.of(choice.split("/", -1))));
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
