package readis.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// A topology and the steps applied to it. Random runs are scripts too, so each can be printed, edited and shrunk.
///
/// @param groups the nodes before the `|`: servers, or a cluster's masters; only Sentinel has more than one group
/// @param second the nodes after it: sentinels, or a cluster's replicas
public record Script(long seed, Scenario scenario, List<List<String>> groups, List<String> second, boolean usesHostnames,
        List<String> settings, List<String> steps) {

    /// Parses the language of docs/reference/simulator.md.
    ///
    /// @throws IllegalArgumentException with the line and the cause
    public static Script parse(String text) {
        return new ScriptParser().parse(text);
    }

    /// All nodes before the `|`.
    public List<String> first() {
        return groups.stream().flatMap(List::stream).toList();
    }

    public Script withSeed(long other) {
        return new Script(other, scenario, groups, second, usesHostnames, settings, steps);
    }

    private Script with(List<String> otherSettings, List<String> otherSteps) {
        return new Script(seed, scenario, groups, second, usesHostnames, otherSettings, otherSteps);
    }

    /// Removes steps and settings for as long as `fails` holds.
    public Script shrink(Predicate<Script> fails) {
        List<String> fewerSteps = Shrinking.minimize(steps, lines -> fails.test(with(settings, lines)));
        Script smaller = with(Shrinking.minimize(settings, lines -> fails.test(with(lines, fewerSteps))), fewerSteps);
        return smaller.equals(this) ? this : smaller.shrink(fails);
    }

    public String text() {
        List<String> lines = new ArrayList<>(List.of("seed " + seed, scenario.word() + " "
                + groups.stream().map(group -> String.join(" ", group)).collect(Collectors.joining(", "))
                + (second.isEmpty() ? "" : " | " + String.join(" ", second))));
        if (usesHostnames) {
            lines.add("hostnames");
        }
        settings.forEach(setting -> lines.add("config " + setting));
        lines.addAll(steps);
        return String.join("\n", lines) + "\n";
    }
}
