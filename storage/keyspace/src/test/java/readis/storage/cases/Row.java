package readis.storage.cases;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import readis.protocol.RespVersion;
import readis.storage.cases.Case.State;

/// A row of a table, with the directives that apply to it.
///
/// @param number its line in the file, counted from 1
/// @param template the command with its alternatives; variables are already substituted
/// @param checksum of what Redis did in all its cases; empty if the row has not been recorded
record Row(int number, String template, String checksum, List<State> states, List<Line> observations,
        Map<String, String> settings, Optional<Pattern> ignored, String oracle) {

    private static final Pattern ALTERNATIVES = Pattern.compile("\\{([^{}]*)}");
    /// Up to this number of cases, each runs in both protocols. In a larger row, its hash code picks one.
    private static final int FEW_CASES = 60;

    List<Case> cases() {
        List<Line> commands = commands();
        boolean isSmall = commands.size() * states.size() <= FEW_CASES;
        List<Case> cases = new ArrayList<>();
        for (State state : states) {
            for (Line command : commands) {
                boolean isEven = Integer.bitCount((state.name() + command.text()).hashCode()) % 2 == 0;
                RespVersion chosen = isEven ? RespVersion.RESP2 : RespVersion.RESP3;
                Stream.of(RespVersion.values()).filter(version -> isSmall || version == chosen)
                        .forEach(version -> cases.add(new Case(state, command, version)));
            }
        }
        return cases;
    }

    private List<Line> commands() {
        List<Line> complete = expand(template).map(text -> text.strip().replaceAll(" +", " ")).distinct().map(Line::of)
                .toList();
        Line longest = complete.stream().max(Comparator.comparingInt(line -> line.request().size())).orElseThrow();
        int length = longest.isUnordered() ? 0 : longest.request().size();
        Stream<Line> truncated = IntStream.range(2, length).mapToObj(longest::prefix);
        return Stream.concat(complete.stream(), truncated).toList();
    }

    private static Stream<String> expand(String text) {
        Matcher choice = ALTERNATIVES.matcher(text);
        if (!choice.find()) {
            return Stream.of(text);
        }
        String before = text.substring(0, choice.start());
        String after = text.substring(choice.end());
        return Stream.of(choice.group(1).split("\\|", -1)).flatMap(alternative -> expand(before + alternative + after));
    }
}
