package readis.docs;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Checks that a README puts the rule before its conditions, in each law and in the order of the section.
final class LawForm {

    private static final int MOST_BOLD_WORDS = 16;
    private static final int FEWEST_CENTRAL = 3;
    private static final int MOST_CENTRAL = 5;
    private static final Pattern RULE_AND_CONDITIONS = Pattern.compile("\\*\\*(.+?\\.)\\*\\*(| .+)");

    private LawForm() {
    }

    static List<String> complaints(Path readme) {
        String text = Repository.read(readme);
        List<MatchResult> rows = Laws.STATEMENT.matcher(text).results().toList();
        if (rows.isEmpty()) {
            return List.of("there is no law");
        }
        List<String> complaints = new ArrayList<>();
        for (MatchResult row : rows) {
            faultOf(row.group(2)).ifPresent(fault -> complaints.add(row.group(1) + " " + fault));
        }
        long central = text.substring(rows.getFirst().start()).lines().takeWhile(line -> line.startsWith("|")).count();
        if (central < FEWEST_CENTRAL || central > MOST_CENTRAL) {
            complaints.add("the first table has %s laws, not the %s to %s central ones"
                    .formatted(central, FEWEST_CENTRAL, MOST_CENTRAL));
        }
        if (text.indexOf(Assumptions.HEADING) < rows.getLast().end() || Assumptions.in(readme).text().isEmpty()) {
            complaints.add("state the shared assumptions after the last law, under " + Assumptions.HEADING);
        }
        return complaints;
    }

    private static Optional<String> faultOf(String statement) {
        Matcher parts = RULE_AND_CONDITIONS.matcher(statement);
        if (!parts.matches() || parts.group(1).contains(". ") || parts.group(2).contains("**")) {
            return Optional.of("must open with one bold sentence, and continue in plain type");
        }
        if (parts.group(1).split(" ", -1).length > MOST_BOLD_WORDS) {
            return Optional.of("has more than %s bold words".formatted(MOST_BOLD_WORDS));
        }
        if (statement.contains("](")) {
            return Optional.of("has a link, which score cards and failure reports cannot show");
        }
        return Optional.empty();
    }
}
