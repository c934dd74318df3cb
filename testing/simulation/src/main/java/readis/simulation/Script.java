package readis.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import readis.protocol.Bytes;
import readis.protocol.InlineWords;

/// A topology and the steps applied to it. Random runs are scripts too, so each can be printed, edited and shrunk.
///
/// @param first the nodes before the `|`: servers, or a cluster's masters
/// @param second the nodes after it: sentinels, or a cluster's replicas
public record Script(long seed, Scenario scenario, List<String> first, List<String> second, List<String> settings,
        List<String> steps) {

    private static final String NAME = "[a-z][a-z0-9]*";
    private static final List<String> STEPS = List.of("wait TIME", "until TEXT", "load", "heal", "partition NODES | NODES",
            "cut NODE NODE", "delay NODE TIME", "throttle NODE BYTES", "reset NODE BYTES", "crash NODE", "kill NODE",
            "restart NODE", "pause NODE", "resume NODE", "migrate KEY NODE", "NODE> TEXT");

    /// Parses the language of docs/16-simulation.md.
    ///
    /// @throws IllegalArgumentException with the line and the cause
    public static Script parse(String text) {
        Parser parser = new Parser();
        List<String> lines = text.replace("\uFEFF", "").lines().map(String::strip).toList();
        for (int i = 0; i < lines.size(); i++) {
            try {
                parser.accept(lines.get(i));
            } catch (IllegalArgumentException bad) {
                throw new IllegalArgumentException("line " + (i + 1) + ": " + bad.getMessage(), bad);
            }
        }
        require(!parser.first.isEmpty(), "the script needs a topology, such as: replication a b");
        return new Script(parser.seed, parser.scenario, parser.first, parser.second, parser.settings, parser.steps);
    }

    public Script withSeed(long other) {
        return new Script(other, scenario, first, second, settings, steps);
    }

    /// Removes ever smaller groups of steps for as long as `fails` holds (delta debugging).
    public Script shrink(Predicate<Script> fails) {
        Script best = this;
        for (int size = Integer.highestOneBit(steps.size()); size > 0; size /= 2) {
            for (int end = best.steps.size(); end > 0; end -= size) {
                List<String> fewer = new ArrayList<>(best.steps);
                fewer.subList(Math.max(0, end - size), end).clear();
                Script candidate = new Script(seed, scenario, first, second, settings, fewer);
                best = fails.test(candidate) ? candidate : best;
            }
        }
        return best;
    }

    public String text() {
        List<String> lines = new ArrayList<>(List.of("seed " + seed, scenario.word() + " " + String.join(" ", first)
                + (second.isEmpty() ? "" : " | " + String.join(" ", second))));
        settings.forEach(setting -> lines.add("config " + setting));
        lines.addAll(steps);
        return String.join("\n", lines) + "\n";
    }

    private static void require(boolean condition, String cause) {
        if (!condition) {
            throw new IllegalArgumentException(cause);
        }
    }

    private static final class Parser {
        private final List<String> settings = new ArrayList<>();
        private final List<String> steps = new ArrayList<>();
        private final List<String> names = new ArrayList<>(List.of("master", "it"));
        private long seed = 1;
        private Scenario scenario = Scenario.STANDALONE;
        private List<String> first = List.of();
        private List<String> second = List.of();

        void accept(String line) {
            if (line.isEmpty() || line.startsWith("#")) {
                return;
            }
            String[] words = (line + " ").split("\\s+", 2);
            String rest = words[1].strip();
            require(words[0].equals("until") || InlineWords.split(Bytes.of(rest)).isPresent(), "unbalanced quotes");
            if (words[0].equals("seed")) {
                require(rest.matches("-?\\d+"), "expected: seed NUMBER");
                seed = Long.parseLong(rest);
            } else if (words[0].equals("config")) {
                require(rest.contains(" "), "expected: config NAME VALUE");
                settings.add(rest);
            } else if (first.isEmpty()) {
                topology(words[0], rest.replaceAll("\\s+", " "));
            } else {
                step(words[0], words[0].endsWith(">") ? words[0] + " " + rest : line.replaceAll("\\s+", " "));
            }
        }

        private void topology(String word, String nodes) {
            scenario = Scenario.named(word).orElseThrow(
                    () -> new IllegalArgumentException("expected a topology first, such as: replication a b"));
            String group = NAME + "( " + NAME + "){0,15}";
            require(nodes.matches(switch (scenario) {
                case STANDALONE -> NAME;
                case REPLICATION -> group;
                case SENTINEL, CLUSTER -> group + " \\| " + group;
            }), "expected lower-case names, as in: " + word + " " + scenario.nodes());
            String[] groups = nodes.split(" \\| ", -1);
            first = List.of(groups[0].split(" "));
            second = groups.length > 1 ? List.of(groups[1].split(" ")) : List.of();
            names.addAll(first);
            names.addAll(second);
            require(Set.copyOf(names).size() == names.size(), "names must differ from each other, 'master' and 'it'");
        }

        private void step(String verb, String line) {
            String form = STEPS.stream().filter(step -> (step + " ").startsWith(verb.endsWith(">") ? "NODE>" : verb + " "))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("unknown step '" + verb + "'; use " + STEPS));
            String pattern = form.replace("|", "\\|").replace("NODES", "NODE( NODE){0,31}").replace("TEXT", ".+")
                    .replace("TIME", "(\\d{1,6}ms|\\d{1,3}s)").replace("BYTES", "[1-9]\\d{0,8}").replace("KEY", "[\\w:{}-]+")
                    .replace("NODE", "(" + String.join("|", names) + ")");
            require(line.matches(pattern), "expected: " + form + " (nodes: " + names + "; times: like 200ms or 5s)");
            require(!verb.equals("migrate") || scenario == Scenario.CLUSTER, "migrate needs a cluster");
            steps.add(line);
        }
    }
}
