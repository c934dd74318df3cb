package readis.server.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The division of a stage's steps by headings such as `# 7. NODE ends an import. (builds on 3, 5)`. A stage without
/// headings has no parts.
///
/// The page states what a part builds on, because the steps do not show it: a correct server may not need an earlier
/// step at all, although that step is what makes a wrong one fail.
record Parts(List<Step> steps, List<Part> all) {

    private static final Pattern HEADING =
            Pattern.compile("# (\\d+)\\. (.*?)(?: \\(builds on ([\\d, ]+)\\))?( \\(no credit\\))?");

    /// @param rule one sentence
    /// @param buildsOn the numbers of the earlier parts whose effects it relies on
    /// @param isTrivial whether the starter or a constant reply passes it
    /// @param heading the index of its heading among the steps
    /// @param end the index after its last step
    record Part(int number, String rule, List<Integer> buildsOn, boolean isTrivial, int heading, int end) {

        /// Whether it only prepares later parts.
        boolean isSetUp() {
            return rule.startsWith("Set-up: ");
        }

        boolean earnsCredit() {
            return !isTrivial && !isSetUp();
        }

        boolean contains(int step) {
            return step >= heading && step < end;
        }
    }

    static Parts of(List<Step> steps) {
        List<Integer> headings = IntStream.range(0, steps.size()).filter(i -> steps.get(i).isHeading()).boxed().toList();
        List<Part> parts = new ArrayList<>();
        for (int i = 0; i < headings.size(); i++) {
            int end = i + 1 < headings.size() ? headings.get(i + 1) : steps.size();
            parts.add(parse(steps.get(headings.get(i)), headings.get(i), end));
        }
        return new Parts(steps, List.copyOf(parts));
    }

    /// A long heading continues on lines that begin with `#` and spaces.
    private static Part parse(Step heading, int index, int end) {
        String text = String.join("\n", Stream.concat(Stream.of(heading.line()), heading.body().stream()).toList());
        Matcher found = HEADING.matcher(text.replaceAll("\n# +", " "));
        if (!found.matches()) {
            throw new IllegalArgumentException("invalid part heading: " + text);
        }
        List<Integer> buildsOn = Stream.ofNullable(found.group(3)).flatMap(numbers -> Stream.of(numbers.split(", ", -1)))
                .map(Integer::valueOf).toList();
        return new Part(Integer.parseInt(found.group(1)), found.group(2), buildsOn, found.group(4) != null, index, end);
    }

    Optional<Part> containing(int step) {
        return all.stream().filter(part -> part.contains(step)).findFirst();
    }

    /// The indexes of the steps of a part and of those that it builds on, directly or not, each with its set-up.
    Set<Integer> stepsNeededBy(Part part) {
        Set<Integer> needed = new TreeSet<>(setUpOf(part));
        IntStream.range(part.heading(), part.end()).forEach(needed::add);
        part.buildsOn().forEach(number -> needed.addAll(stepsNeededBy(all.get(number - 1))));
        return needed;
    }

    /// The parts that this one builds on, directly or not.
    Stream<Part> prerequisitesOf(Part part) {
        return part.buildsOn().stream().map(number -> all.get(number - 1))
                .flatMap(earlier -> Stream.concat(prerequisitesOf(earlier), Stream.of(earlier)));
    }

    /// A part that begins by starting the program again needs no earlier start.
    Set<Integer> setUpOf(Part part) {
        return setUpOf(IntStream.range(part.heading() + 1, part.end())
                .filter(i -> !steps.get(i).killsProgram() && !steps.get(i).writesFile()).findFirst().orElseThrow());
    }

    /// The indexes of the step that has started the program for this one, and of a file that was written for that start.
    Set<Integer> setUpOf(int step) {
        int start = IntStream.rangeClosed(0, step).filter(i -> steps.get(i).startsProgram()).max()
                .orElse(Transcript.BEFORE_FIRST_STEP);
        return start > 0 && steps.get(start - 1).writesFile() ? Set.of(start - 1, start) : Set.of(start);
    }
}
