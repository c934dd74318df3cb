package readis.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.InlineWords;

/// Reads one [Script], checking each line against the form of its step.
final class ScriptParser {

    private static final String NAME = "[a-z][a-z0-9]*";
    private static final List<String> FAULTS = List.of("partition NODES | NODES", "cut NODE NODE", "delay NODE TIME",
            "jitter NODE TIME", "throttle NODE COUNT", "reset NODE COUNT", "unresolve NODE", "crash NODE[ after COUNT]",
            "kill NODE[ after COUNT]", "pause NODE", "resume NODE", "skew NODE [-]TIME", "slow NODE TIME", "fill NODE");
    private static final List<String> STEPS = Stream.concat(Stream.of("NODE> TEXT", "expect TEXT", "wait TIME", "until TEXT",
            "load[ keys COUNT][ databases COUNT][ pause TIME][ values COUNT][ mix COUNT][ batch COUNT]",
            "heal", "restart NODE", "migrate KEY NODE", "in TIME FAULT"), FAULTS.stream()).toList();

    /// These reach beyond the simulated machine, hide it from its clients, or silence the log that the checks read.
    private static final Pattern UNSUPPORTED = Pattern.compile("(?i)(config|\\w+> +(sentinel +)?config +set) +"
            + "(loglevel|logfile|admin-port|tls-port|port)\\b"
            + "|\\w+> +(sentinel +simulate-failure|debug +(segfault|panic|oom))");

    private final List<String> settings = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();
    private final List<String> names = new ArrayList<>(List.of("master", "it"));
    private long seed = 1;
    private boolean usesHostnames;
    private Scenario scenario = Scenario.STANDALONE;
    private List<List<String>> groups = List.of();
    private List<String> second = List.of();

    Script parse(String text) {
        List<String> lines = text.replace("\uFEFF", "").lines().map(String::strip).toList();
        for (int i = 0; i < lines.size(); i++) {
            try {
                accept(lines.get(i));
            } catch (IllegalArgumentException bad) {
                throw new IllegalArgumentException("line " + (i + 1) + ": " + bad.getMessage(), bad);
            }
        }
        require(!groups.isEmpty(), "the script needs a topology, such as: replication a b");
        return new Script(seed, scenario, groups, second, usesHostnames, settings, steps);
    }

    private void accept(String line) {
        if (line.isEmpty() || line.startsWith("#")) {
            return;
        }
        String[] words = (line + " ").split("\\s+", 2);
        String rest = words[1].strip();
        require(words[0].matches("until|expect") || InlineWords.split(Bytes.of(rest)).isPresent(), "unbalanced quotes");
        require(!UNSUPPORTED.matcher(line).lookingAt(), "a simulated server does not support this; remove the line");
        if (words[0].equals("seed")) {
            require(rest.matches("-?\\d+"), "expected: seed NUMBER");
            seed = Long.parseLong(rest);
        } else if (words[0].equals("config")) {
            require(rest.contains(" "), "expected: config NAME VALUE");
            settings.add(rest);
        } else if (line.equals("hostnames")) {
            usesHostnames = true;
        } else if (groups.isEmpty()) {
            topology(words[0], rest.replaceAll("\\s+", " ").replaceAll(" ?, ?", ", "));
        } else {
            steps.add(words[0].endsWith(">") ? words[0] + " " + rest : line.replaceAll("\\s+", " "));
            check(steps.getLast(), STEPS);
        }
    }

    private void topology(String word, String nodes) {
        scenario = Scenario.named(word).orElseThrow(
                () -> new IllegalArgumentException("expected a topology first, such as: replication a b"));
        String group = NAME + "( " + NAME + "){0,15}";
        require(nodes.matches(switch (scenario) {
            case STANDALONE -> NAME;
            case REPLICATION -> group;
            case SENTINEL -> group + "(, " + group + "){0,7} \\| " + group;
            case CLUSTER -> group + " \\| " + group;
        }), "expected lower-case names, as in: " + word + " " + scenario.topologies().getFirst());
        String[] sides = nodes.split(" \\| ", -1);
        groups = Stream.of(sides[0].split(", ")).map(members -> List.of(members.split(" "))).toList();
        second = sides.length > 1 ? List.of(sides[1].split(" ")) : List.of();
        groups.forEach(names::addAll);
        names.addAll(second);
        require(Set.copyOf(names).size() == names.size(), "names must differ from each other, 'master' and 'it'");
        names.add("replica");
    }

    private void check(String line, List<String> forms) {
        String[] words = line.split(" ", 3);
        String verb = words[0];
        String form = forms.stream().filter(step -> step.split("[ \\[]", 2)[0].equals(verb.endsWith(">") ? "NODE>" : verb))
                .findFirst().orElseThrow(() -> new IllegalArgumentException("unknown step '" + verb + "'; use " + forms));
        String pattern = form.replace("|", "\\|").replace("[", "(").replace("]", ")?").replace("NODES", "NODE( NODE){0,31}")
                .replace("TEXT", ".+").replace("FAULT", ".+").replace("TIME", "(\\d{1,6}ms|\\d{1,3}s)")
                .replace("COUNT", "[1-9]\\d{0,8}").replace("KEY", "[\\w:{}-]+")
                .replace("NODE", "(" + String.join("|", names) + ")");
        require(line.matches(pattern), "expected: " + form + " (nodes: " + names + "; times: like 200ms or 5s)");
        require(!verb.equals("migrate") || scenario == Scenario.CLUSTER, "migrate needs a cluster");
        require(!verb.equals("unresolve") || usesHostnames, "unresolve needs an earlier line: hostnames");
        if (verb.equals("in")) {
            check(words[2], FAULTS);
        } else if (verb.equals("load")) {
            Load.parse(List.of(line.split(" ")), scenario == Scenario.CLUSTER);
        }
    }

    private static void require(boolean condition, String cause) {
        if (!condition) {
            throw new IllegalArgumentException(cause);
        }
    }
}
