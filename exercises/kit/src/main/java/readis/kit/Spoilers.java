package readis.kit;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// The book shows some methods that exercises ask students to write. Each is collapsed under a spoiler warning, and a
/// handout keeps only the warning.
final class Spoilers {

    private static final String WARNING =
            "<details><summary>Spoiler. Exercise %s asks you to %s <code>%s</code></summary>";
    private static final Pattern FOLDED = Pattern.compile(
            "(?ms)^<details><summary>Spoiler\\. ([^\\n]*)</summary>$.*?^</details>$");

    private Spoilers() {
    }

    /// A page's text without its collapsed solutions.
    static String leftOut(String page) {
        return FOLDED.matcher(page).replaceAll("*$1.*");
    }

    /// The methods of `exercise` that the book shows without a spoiler warning.
    static List<String> complaints(Course course, Exercise exercise) {
        List<String> methods = Starter.solvedMethods(course, exercise);
        String verb = exercise.kind() == Exercise.Kind.REPAIR ? "repair" : "write";
        List<String> complaints = new ArrayList<>();
        for (Path page : Sources.below(course.root().resolve("docs"), ".md")) {
            String open = leftOut(Sources.read(page));
            methods.stream().filter(method -> open.contains("```java " + method + "\n"))
                    .forEach(method -> complaints.add("%s shows %s: fold it away, between\n%s\nand </details>".formatted(
                            course.root().relativize(page), method, WARNING.formatted(exercise.id(), verb, method))));
        }
        return complaints;
    }
}
