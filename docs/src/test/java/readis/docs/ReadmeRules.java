package readis.docs;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import readis.docs.JavaFile.Member;

/// Checks the guided path of a module's README, and the test commands of any page. Each check returns its complaints.
final class ReadmeRules {

    static final String PATH_HEADING = "The core idea";
    static final String OPTIONAL_PATH_HEADING = "A short path (optional)";
    /// What a reader who is new to the code can take in at one sitting.
    static final int MOST_LINES = 200;
    /// A longer paragraph has several subjects: give each its own note.
    static final int MOST_PARAGRAPH_WORDS = 69;

    private static final String TEST = "./readis test ";
    private static final String TERMS_HEADING = "\n### Terms in the source";
    /// A member's name, perhaps with the parameter types of one overload.
    private static final Pattern NAME = Pattern.compile("`(\\w+)(?:\\([^`]*\\))?`");
    private static final Pattern READ =
            Pattern.compile("(?<=\n\n)Read \\[[^]]+]\\(([^)]+)\\): (" + NAME + "(?:, " + NAME + ")*)\\.(?=\n\n|\n?\\z)");
    private static final Pattern FIGURE = Pattern.compile("(?m)^!\\[.*");
    private static final Pattern CODE = Pattern.compile("(?ms)^```.*?^```$");
    private static final Pattern TERM_STEP = Pattern.compile("(?m)^\\| *([^ |-][^|]*?) *\\|");
    private static final Pattern OWN_CALL = Pattern.compile("(?<![.\\w])[a-z]\\w*(?=\\()|(?<=this::)\\w+");
    private static final Pattern BLANKED = Pattern.compile("(\\w+)#(\\w+)");
    private static final Pattern REPAIRED = Pattern.compile("(?ms)^kind = repair$.*^stub = [\\w.]*?(\\w+)$");
    private static final Pattern SELECTION = Pattern.compile("\\./readis test ([a-z][\\w/-]*)(?: '?([\\w*][\\w*.,#]*))?");
    private static final Pattern EDIT = Pattern.compile("(?m)^```diff \\S+ (?:\\w+\\.)*(\\w+#\\w+)$");

    private final Repository repository;
    private final List<Solution> solutions;

    /// A `Class.method` that students write or a `Class` that they repair, and the exercise's folder.
    private record Solution(String method, String exercise) { }

    ReadmeRules(Repository repository) {
        this.repository = repository;
        solutions = Repository.filesUnder(repository.root().resolve("exercises"), "exercise.properties").stream()
                .flatMap(ReadmeRules::solutionsOf).distinct().toList();
    }

    private static Stream<Solution> solutionsOf(Path manifest) {
        String exercise = manifest.getParent().getFileName().toString();
        String text = Repository.read(manifest);
        return Stream.concat(BLANKED.matcher(text).results().map(found -> found.group(1) + "." + found.group(2)),
                REPAIRED.matcher(text).results().map(found -> found.group(1))).map(name -> new Solution(name, exercise));
    }

    /// The README begins with three to six files. The members that it names exist and are short. If one of them solves
    /// an exercise, the text before the first step links that exercise, so that a student can do it first.
    List<String> guidedPath(Path module) {
        return path(module, PATH_HEADING, 3);
    }

    /// The same rules for a nested module's path, which may stay in one file.
    List<String> optionalPath(Path module) {
        return path(module, OPTIONAL_PATH_HEADING, 1);
    }

    private List<String> path(Path module, String heading, int fewestFiles) {
        String[] sections = Repository.read(module.resolve("README.md")).split("\n## ", -1);
        if (sections.length < 2 || !sections[1].startsWith(heading)) {
            return List.of("the first section is not \"" + heading + "\"");
        }
        List<String> complaints = new ArrayList<>();
        Map<Path, List<String>> stops = stopsOf(module, sections[1]);
        if (stops.size() < fewestFiles || stops.size() > 6) {
            complaints.add("the path has %s files, not %s to 6".formatted(stops.size(), fewestFiles));
        }
        List<Member> members = membersOf(stops.keySet());
        String introduction = sections[1].split("\n### ", 2)[0];
        stops.forEach((file, names) -> {
            complaints.addAll(unannouncedSolutions(file, names, introduction));
            complaints.addAll(skippedMethods(typeIn(file), names, members));
        });
        long lines = checkStops(stops, members, complaints);
        if (lines > MOST_LINES) {
            complaints.add("the path has %s lines, more than %s".formatted(lines, MOST_LINES));
        }
        if (!sections[0].contains("\n![") && !sections[0].contains("\n```")) {
            complaints.add("neither a picture nor an example precedes the path");
        }
        complaints.addAll(malformedSteps(sections[1]));
        return complaints;
    }

    /// The steps are numbered in order, and each row of the terms belongs to one of them, or to none.
    private static List<String> malformedSteps(String section) {
        String[] stepsAndTerms = section.split(TERMS_HEADING, 2);
        List<String> steps = Stream.of(stepsAndTerms[0].split("\n### ", -1)).skip(1).toList();
        List<String> numbers = IntStream.rangeClosed(1, steps.size()).mapToObj(String::valueOf).toList();
        List<String> complaints = new ArrayList<>();
        for (int index = 0; index < steps.size(); index++) {
            complaints.addAll(malformedStep(numbers.get(index), steps.get(index)));
        }
        if (stepsAndTerms.length == 2) {
            TERM_STEP.matcher(stepsAndTerms[1]).results().map(row -> row.group(1))
                    .filter(step -> !step.equals("step") && !numbers.contains(step))
                    .forEach(step -> complaints.add("a term's step must be one step's number, or empty: " + step));
        }
        return complaints;
    }

    /// A step is a heading, and then one or more notes, each with the line that says what to read.
    private static List<String> malformedStep(String number, String step) {
        List<String> complaints = new ArrayList<>();
        if (!step.startsWith(number + ". ")) {
            complaints.add("the heading of step %1$s must begin with \"%1$s.\"".formatted(number));
        }
        List<String> notes = List.of(READ.split(FIGURE.matcher(step).replaceAll("").replaceFirst(".*", ""), -1));
        if (notes.size() == 1 || !notes.getLast().isBlank()) {
            complaints.add("step %s must end with a paragraph such as: Read [`File`](path): `a`, `b`.".formatted(number));
        }
        if (notes.stream().anyMatch(note -> note.contains("\nRead [`"))) {
            complaints.add("step %s has a line that must have the form: Read [`File`](path): `a`, `b`.".formatted(number));
        }
        notes.forEach(note -> complaints.addAll(overlongNote(number, note)));
        return complaints;
    }

    /// A note has one or two paragraphs, not counting fenced code.
    private static List<String> overlongNote(String step, String note) {
        List<String> paragraphs = List.of(CODE.matcher(note).replaceAll("").strip().split("\n{2,}", -1));
        List<String> complaints = new ArrayList<>();
        if (paragraphs.size() > 2) {
            complaints.add("a note of step %s has over two paragraphs".formatted(step));
        }
        if (paragraphs.stream().anyMatch(paragraph -> paragraph.split("\\s+", -1).length > MOST_PARAGRAPH_WORDS)) {
            complaints.add("a paragraph of step %s has over %s words".formatted(step, MOST_PARAGRAPH_WORDS));
        }
        return complaints;
    }

    /// The lines of the members that a module's path names.
    static long pathLines(Path module) {
        Map<Path, List<String>> stops = stopsOf(module, Repository.read(module.resolve("README.md")).split("\n## ", -1)[1]);
        return checkStops(stops, membersOf(stops.keySet()), new ArrayList<>());
    }

    /// The files of a path, each with the names in all its steps.
    private static Map<Path, List<String>> stopsOf(Path module, String section) {
        Map<Path, List<String>> stops = new LinkedHashMap<>();
        READ.matcher(section).results().forEach(line ->
                stops.computeIfAbsent(module.resolve(line.group(1)), _ -> new ArrayList<>()).addAll(namesIn(line)));
        return stops;
    }

    private static List<Member> membersOf(Set<Path> files) {
        return JavaFile.parse(files.stream().filter(file -> file.toString().endsWith(".java") && Files.exists(file))
                .toList()).stream().flatMap(file -> file.members().stream()).toList();
    }

    private static List<String> namesIn(MatchResult line) {
        return NAME.matcher(line.group(2)).results().map(found -> found.group(1)).toList();
    }

    private List<String> unannouncedSolutions(Path file, List<String> names, String introduction) {
        List<String> methods = names.stream().map(name -> typeIn(file) + "." + name).toList();
        return solutions.stream()
                .filter(solution -> methods.contains(solution.method()) || typeIn(file).equals(solution.method()))
                .filter(solution -> !introduction.contains("exercises/" + solution.exercise() + "/"))
                .map(solution -> "%s solves %s: link it before step 1".formatted(solution.method(), solution.exercise()))
                .toList();
    }

    /// The methods of a class through which one named method reaches another that no named method calls itself.
    /// The first named method is where the step begins, even if a recursion leads back to it.
    private static List<String> skippedMethods(String type, List<String> names, List<Member> members) {
        List<String> direct = names.stream().flatMap(name -> callsOf(type, name, members)).distinct().toList();
        Deque<String> open = new ArrayDeque<>(direct);
        Set<String> seen = new HashSet<>(names);
        List<String> complaints = new ArrayList<>();
        while (!open.isEmpty()) {
            String between = open.remove();
            // Calls are found by name, so it is unknown which of several overloads runs.
            boolean isOverloaded = members.stream().filter(member -> member.name().equals(type + "." + between)).count() > 1;
            if (seen.add(between) && !isOverloaded) {
                List<String> calls = callsOf(type, between, members).distinct().toList();
                names.stream().skip(1).filter(name -> calls.contains(name) && !direct.contains(name)).forEach(called ->
                        complaints.add("the path skips %s.%s, which leads to %s".formatted(type, between, called)));
                open.addAll(calls);
            }
        }
        return complaints;
    }

    private static Stream<String> callsOf(String type, String method, List<Member> members) {
        return members.stream().filter(member -> member.name().equals(type + "." + method))
                .flatMap(member -> OWN_CALL.matcher(member.source()).results()).map(MatchResult::group)
                .filter(called -> !called.equals(method));
    }

    private static String typeIn(Path file) {
        return file.getFileName().toString().replace(".java", "");
    }

    /// Adds the complaints about missing files and names, and returns the number of lines to read.
    private static long checkStops(Map<Path, List<String>> stops, List<Member> members, List<String> complaints) {
        long lines = 0;
        for (Map.Entry<Path, List<String>> stop : stops.entrySet()) {
            lines += checkStop(stop.getKey(), stop.getValue(), members, complaints);
        }
        return lines;
    }

    private static long checkStop(Path file, List<String> names, List<Member> members, List<String> complaints) {
        String type = typeIn(file);
        if (!Files.exists(file) || names.isEmpty()) {
            complaints.add(type + " is missing, or the path names nothing in it");
            return 0;
        }
        long lines = 0;
        for (String name : names) {
            List<String> sources = type.endsWith(".lua") ? luaFunctions(file, name) : members.stream()
                    .filter(member -> member.name().equals(type + "." + name)).map(Member::source).toList();
            if (sources.isEmpty()) {
                complaints.add("there is no %s.%s".formatted(type, name));
            }
            lines += sources.stream().flatMap(String::lines).count();
        }
        return lines;
    }

    private static List<String> luaFunctions(Path file, String name) {
        return Pattern.compile("(?ms)^local function " + name + "\\(.*?^end$").matcher(Repository.read(file)).results()
                .map(MatchResult::group).toList();
    }

    /// The README has the command that runs the tests of this module, or of one that is nested in it.
    List<String> testCommand(Path module) {
        List<String> commands = Repository.filesUnder(module, "pom.xml").stream()
                .map(pom -> TEST + repository.name(pom.getParent()).replace('\\', '/')).toList();
        return Repository.read(module.resolve("README.md")).lines().map(String::strip).anyMatch(commands::contains)
                ? List.of() : List.of("the test command is missing: " + String.join(", or ", commands));
    }

    /// Every module that a command on the page names exists, and has the tests that the command selects.
    List<String> selections(Path page) {
        List<String> complaints = new ArrayList<>();
        for (MatchResult command : SELECTION.matcher(Repository.read(page)).results().toList()) {
            String module = command.group(1);
            Path folder = repository.root().resolve(module);
            if (!Files.isDirectory(folder) || Repository.filesUnder(folder, "pom.xml").isEmpty()) {
                complaints.add("there is no module " + module);
            } else if (command.group(2) != null) {
                Stream.of(command.group(2).split(",", -1)).filter(pattern -> !selectsATest(folder, pattern))
                        .forEach(pattern -> complaints.add("%s has no test %s".formatted(module, pattern)));
            }
        }
        return complaints;
    }

    /// Each Break-it edit comes with the command that runs only the property which catches it.
    List<String> experiments(Path module) {
        String text = Repository.read(module.resolve("README.md"));
        List<String> tests = EDIT.matcher(text).results().map(edit -> edit.group(1)).toList();
        if (tests.isEmpty()) {
            return List.of("there is no Break-it edit that names a test and its method");
        }
        List<String> commands = text.lines().filter(line -> line.startsWith("    " + TEST)).toList();
        return tests.stream().map(" '%s'"::formatted)
                .filter(test -> commands.stream().noneMatch(command -> command.endsWith(test)))
                .map(test -> "the edit's command is missing: " + TEST + "MODULE" + test).toList();
    }

    /// A method is matched by its name alone, in the file of its class.
    private static boolean selectsATest(Path folder, String pattern) {
        String[] classAndMethod = pattern.split("#", -1);
        String name = classAndMethod[0].replace('.', '/').replace("*", "\\w*");
        Pattern file = Pattern.compile(".*/src/test/java/(.*/)?" + name + "\\.java");
        return Repository.filesUnder(folder, ".java").stream()
                .filter(test -> file.matcher(test.toString().replace('\\', '/')).matches())
                .anyMatch(test -> classAndMethod.length == 1 || Repository.read(test).contains(classAndMethod[1] + "("));
    }
}
