package readis.kit;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// What each law of the house says, from the page that lists them all.
final class LawTexts {

    private static final Pattern ROW = Pattern.compile("(?m)^\\| \\*\\*([A-Z]{3}-\\d+)\\*\\* \\| (.*?) \\|");
    private static final Pattern CHECK = Pattern.compile("(?m)^\\| ([a-z, ]+) \\| (SIM-\\d+) \\|");
    private static final Pattern VERDICT = Pattern.compile("(?m)^([a-z]+): ");

    private final Map<String, String> sentences = new HashMap<>();
    private final Map<String, String> lawByVerdict = new HashMap<>();

    LawTexts(Path project) {
        Path page = project.resolve("docs/reference/laws.md");
        if (Files.exists(page)) {
            ROW.matcher(Sources.read(page)).results()
                    .forEach(row -> sentences.put(row.group(1), row.group(2).replace("**", "")));
        }
        Path checks = project.resolve("docs/reference/simulator.md");
        if (Files.exists(checks)) {
            CHECK.matcher(Sources.read(checks)).results().forEach(row ->
                    List.of(row.group(1).split(", ")).forEach(verdict -> lawByVerdict.putIfAbsent(verdict, row.group(2))));
        }
    }

    /// The law that `failure` is known to violate: that of its test, or of the simulator's verdict in its message.
    Optional<String> violatedBy(Outcome failure) {
        return !failure.law().isEmpty() ? Optional.of(failure.law()) : VERDICT.matcher(failure.message()).results()
                .map(found -> found.group(1)).filter(lawByVerdict::containsKey).map(lawByVerdict::get).findFirst();
    }

    /// `Law EXP-2: SET discards any earlier deadline.`
    String line(String law) {
        return "Law " + law + (sentences.containsKey(law) ? ": " + sentences.get(law) : "");
    }

    boolean isKnown(String law) {
        return sentences.containsKey(law);
    }
}
