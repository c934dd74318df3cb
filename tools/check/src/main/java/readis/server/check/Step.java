package readis.server.check;

import java.io.IOException;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// A request (`> GET key`), an action (`-- kill -9 --`) or a part's heading in a transcript, and the lines below it.
record Step(String line, List<String> body) {

    /// See [Parts].
    static final String HEADING = "# \\d+\\. .*";
    static final String KILL = "-- kill -9 --";
    private static final Pattern START = Pattern.compile("\\d?> .*|-- .* --|" + HEADING);

    /// One kind of step.
    ///
    /// @param syntax a regular expression for the step's line
    record Rule(Pattern syntax, Action action) {

        Rule(String syntax, Action action) {
            this(Pattern.compile(syntax), action);
        }
    }

    /// A step with its index in the stage, which stays the same in a run that leaves out other steps.
    record Indexed(int index, Step step) {

        static List<Indexed> all(List<Step> steps) {
            return IntStream.range(0, steps.size()).mapToObj(i -> new Indexed(i, steps.get(i))).toList();
        }
    }

    interface Action {
        void run(Arguments arguments) throws IOException;
    }

    /// The groups that a rule's syntax captured, and the step's body.
    record Arguments(MatchResult groups, List<String> body) {

        String text(int group) {
            return groups.group(group);
        }

        /// The body as steps of its own, which are indented by two spaces.
        List<Step> nestedSteps() {
            return parse(body.stream().map(line -> line.substring(2)).toList());
        }

        int number(int group) {
            return Integer.parseInt(text(group));
        }
    }

    static List<Step> parse(List<String> lines) {
        return IntStream.range(0, lines.size()).filter(i -> i == 0 || START.matcher(lines.get(i)).matches())
                .mapToObj(i -> new Step(lines.get(i),
                        lines.stream().skip(i + 1L).takeWhile(START.asMatchPredicate().negate()).toList())).toList();
    }

    boolean startsProgram() {
        return line.startsWith("-- start with ");
    }

    boolean killsProgram() {
        return line.equals(KILL);
    }

    boolean writesFile() {
        return line.startsWith("-- write the ");
    }

    /// Whether it deletes the keys that the program may have loaded from its owner's folder.
    boolean removesAllKeys() {
        return line.startsWith("-- remove with DEL what ");
    }

    /// Whether its nested steps are skipped if the program lacks a command or a setting.
    boolean isOptional() {
        return line.startsWith("-- unless ");
    }

    boolean isHeading() {
        return line.matches(HEADING);
    }

    /// Runs the first rule that matches.
    void run(List<Rule> rules) throws IOException {
        for (Rule rule : rules) {
            Matcher matcher = rule.syntax().matcher(line);
            if (matcher.matches()) {
                rule.action().run(new Arguments(matcher, body));
                return;
            }
        }
        throw new IllegalArgumentException("unknown step: " + line);
    }
}
