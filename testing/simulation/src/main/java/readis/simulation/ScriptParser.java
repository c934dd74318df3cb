package readis.simulation;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import readis.protocol.ByteOrderMark;
import readis.protocol.Bytes;
import readis.protocol.InlineWords;

/// Reads one [Script], line by line.
final class ScriptParser {

    private static final String NAME = "[a-z][a-z0-9]*";

    /// In a command or in text, `#` may be data. It begins a comment only as a word of its own that more text follows, and
    /// not as SORT's `GET #`.
    private static final Pattern COMMENT_AFTER_TEXT = Pattern.compile("(?<!(?i:\\sGET))\\s+#\\s+\\S");

    /// These reach beyond the simulated machine, hide it from its clients, or silence the log that the checks read.
    private static final Pattern UNSUPPORTED = Pattern.compile("(?i)(config|\\w+> +(sentinel +)?config +set) +"
            + "(loglevel|logfile|admin-port|tls-port|port)\\b"
            + "|\\w+> +(sentinel +simulate-failure|debug +(segfault|panic|oom))");

    private final List<String> settings = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();
    private final List<String> names = new ArrayList<>();
    private long seed = 1;
    private boolean usesHostnames;
    private Scenario scenario = Scenario.STANDALONE;
    private List<List<String>> groups = List.of();
    private List<String> second = List.of();

    Script parse(String text) {
        List<String> lines = ByteOrderMark.strip(text).lines().map(String::strip).toList();
        for (int i = 0; i < lines.size(); i++) {
            try {
                accept(withoutComment(lines.get(i)));
            } catch (IllegalArgumentException bad) {
                throw new IllegalArgumentException("line " + (i + 1) + ": " + bad.getMessage(), bad);
            }
        }
        require(!groups.isEmpty(), "the script needs a topology, such as: replication a b");
        return new Script(seed, scenario, groups, second, usesHostnames, settings, steps);
    }

    static String withoutComment(String line) {
        Matcher text = Pattern.compile("(\\w+>|config|until|expect)\\s+\\S").matcher(line);
        if (!text.lookingAt()) {
            return line.replaceFirst("#.*", "").strip();
        }
        boolean hasQuoting = !text.group(1).matches("until|expect");
        return COMMENT_AFTER_TEXT.matcher(line).region(text.end(), line.length()).useTransparentBounds(true).results()
                .map(comment -> line.substring(0, comment.start()))
                .filter(before -> !hasQuoting || InlineWords.split(Bytes.of(before)).isPresent()).findFirst().orElse(line);
    }

    private void accept(String line) {
        if (line.isEmpty()) {
            return;
        }
        require(line.indexOf('\uFFFD') < 0 && line.indexOf('\0') < 0, "this is not text; save the script as UTF-8");
        String[] words = (line + " ").split("\\s+", 2);
        String rest = words[1].strip();
        require(words[0].matches("until|expect") || InlineWords.split(Bytes.of(rest)).isPresent(), "unbalanced quotes");
        require(!UNSUPPORTED.matcher(line).lookingAt(), "a simulated server does not support this; remove the line");
        if (words[0].equals("seed")) {
            require(rest.matches("-?\\d+") && new BigInteger(rest).bitLength() < Long.SIZE,
                    "'" + rest + "' is not a whole number of at most 64 bits. The form is: seed NUMBER");
            seed = Long.parseLong(rest);
        } else if (words[0].equals("config")) {
            require(rest.contains(" "), "expected: config NAME VALUE");
            settings.add(rest);
        } else if (words[0].equals("hostnames")) {
            require(rest.isEmpty(), "hostnames takes no argument");
            usesHostnames = true;
        } else if (groups.isEmpty()) {
            topology(words[0], rest.replaceAll("\\s+", " ").replaceAll(" ?, ?", ", "));
        } else {
            steps.add(words[0].endsWith(">") ? words[0] + " " + rest : line.replaceAll("\\s+", " "));
            check(List.of(line.split("\\s+")));
        }
    }

    private void topology(String word, String nodes) {
        scenario = Scenario.named(word).orElseThrow(() -> new IllegalArgumentException(
                "'" + word + "' is not a topology. The script needs one before its steps, such as: replication a b"));
        Stream.of(nodes.split("[ ,|]+")).filter(name -> !name.isEmpty()).forEach(name ->
                require(name.matches(NAME), "'" + name + "' is not a name of lower-case letters and digits, as in: a, s1"));
        String group = NAME + "( " + NAME + "){0,15}";
        require(nodes.matches(switch (scenario) {
            case STANDALONE -> NAME;
            case REPLICATION -> group;
            case SENTINEL -> group + "(, " + group + "){0,7} \\| " + group;
            case CLUSTER -> group + " \\| " + group;
        }), "expected at most 16 nodes per group, laid out as in: " + word + " " + scenario.topologies().getFirst());
        String[] sides = nodes.split(" \\| ", -1);
        groups = Stream.of(sides[0].split(", ")).map(members -> List.of(members.split(" "))).toList();
        second = sides.length > 1 ? List.of(sides[1].split(" ")) : List.of();
        groups.forEach(names::addAll);
        names.addAll(second);
        names.addAll(List.of("master", "it"));
        require(Set.copyOf(names).size() == names.size(), "names must differ from each other and from 'master' and 'it'");
        names.add("replica");
    }

    private void check(List<String> step) {
        String verb = step.getFirst();
        require(Scenario.named(verb).isEmpty(), "the script already has a topology");
        new StepForms(names).check(step);
        require(!(verb.equals("drill") ? step.get(1) : verb).equals("migrate") || scenario == Scenario.CLUSTER,
                "migrate needs a cluster");
        require(!(verb.equals("in") ? step.get(2) : verb).equals("unresolve") || usesHostnames,
                "unresolve needs an earlier line: hostnames");
        if (verb.equals("load")) {
            Load.parse(step, scenario == Scenario.CLUSTER);
        }
    }

    private static void require(boolean condition, String cause) {
        if (!condition) {
            throw new IllegalArgumentException(cause);
        }
    }
}
