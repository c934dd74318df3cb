package readis.kit;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Recognizes the course's folders in a submission, from the names of its files. A clone or a handout has reference
/// solutions, and other work with classes of the same names. [Places] ranks what is the student's.
///
///     readis/                     a course folder
///       exercises/02a-growing/    this exercise's folder
///       exercises/03a-lazy/       another exercise's
///       tiny/                     TinyRedis
///
/// A file belongs to the innermost of these folders. All paths start with a slash.
final class CourseCopy {

    /// The folder in which the book has students write TinyRedis.
    static final String TINY = "tiny";
    static final String TINY_MAIN = "TinyRedis.java";

    private static final String PACKAGE_INFO = "package-info.java";
    /// Limits the work for a zip whose entries have thousands of folder levels.
    private static final int MAX_DEPTH = 32;
    private static final Pattern HIDDEN = Pattern.compile("(^|/)(\\.[^./]|target/)");
    private static final Pattern NAMED_EXERCISE = Pattern.compile("(?s).*/(\\d\\d[a-z])-[^/]*/");
    /// A file directly in a folder, or in a zip that is. The course has no Java files and no zips there.
    private static final Pattern LOOSE = Pattern.compile("(?is)[^/]*(\\.zip/.*)?");

    /// The sources that come with a clone or a handout. They are known by name, because a zip may have only Java files.
    private static final Pattern OWN_SOURCES = Pattern.compile("""
            (?x) (client-cli|cluster|docs|expiration|namespaces|observability|packaging|persistence|protocol|pubsub
                    |replication|runtime|scripting|security|sentinel|server|storage|tagging|testing|tools|transactions
                    |(exercises/)?(kit|judge|failover-host)) / (.*/)? src/
                | docs/examples/ | lib/(starters|listings)/ | (exercises/)? \\d\\d[a-z]-[^/]*/answer/""");
    /// An exercise's sample answers, such as `answer/src`, and a copy of them, such as `answer.bak/src`.
    private static final Pattern ANSWERS = Pattern.compile("(^|/)" + Sources.ANSWER + "([ .][^/]*)?/[^/]+/");
    /// A folder or zip that is named after an exercise, such as `16b_mine`, `ex16b` or `16b.zip`, but not `cs61b`.
    private static final Pattern EXERCISE_ID =
            Pattern.compile("(^|/)((?i:ex|exercise|lab|solution)[-_ ]?)?\\d\\d[a-z][-_ ./]");

    enum Kind { COURSE, THIS_EXERCISE, OTHER_EXERCISE, TINY_REDIS }

    record Folder(String path, Kind kind) {

        String relative(String name) {
            return name.substring(path.length());
        }

        boolean hasLoose(String name) {
            return (kind == Kind.COURSE || kind == Kind.THIS_EXERCISE) && LOOSE.matcher(relative(name)).matches();
        }

        boolean hasInSrc(String name) {
            return kind == Kind.THIS_EXERCISE && relative(name).startsWith("src/");
        }

        boolean isTinyRedis() {
            return kind == Kind.TINY_REDIS;
        }
    }

    private final Exercise exercise;
    private final Set<String> files;
    private final Set<String> folders = new TreeSet<>();
    private final Map<String, Kind> layout = new HashMap<>();
    /// The Maven projects that have a `package-info.java`, as the course's modules do, and no starter does.
    private final Set<String> modules;
    private final Set<String> originals = new HashSet<>();

    CourseCopy(Exercise exercise, List<String> names) {
        this.exercise = exercise;
        files = Set.copyOf(names);
        names.forEach(name -> folders.addAll(foldersAbove(name)));
        modules = names.stream().filter(name -> name.endsWith("/" + PACKAGE_INFO))
                .flatMap(name -> foldersAbove(name).stream()).filter(folder -> files.contains(folder + "pom.xml"))
                .collect(Collectors.toSet());
        folders.forEach(this::recognize);
        if (isOnlyNamedLikeAnotherExercise()) {
            layout.clear();
        } else {
            folders.stream().filter(this::isTinyRedis).forEach(folder -> layout.putIfAbsent(folder, Kind.TINY_REDIS));
        }
        String name = "/" + exercise.folder().getFileName() + "/";
        addOriginals(Kind.THIS_EXERCISE, Comparator.comparing((String folder) -> !folder.endsWith("/exercises" + name))
                .thenComparing(this::isInsideExercise).thenComparing(folder -> !folder.endsWith(name)));
        addOriginals(Kind.TINY_REDIS, Comparator.comparing(folder -> !isCalledTiny(folder)));
    }

    /// Of several folders of one kind, the original has the course's name for it, and is the outermost. There may be a tie.
    private void addOriginals(Kind kind, Comparator<String> byName) {
        Comparator<String> order = byName.thenComparingInt(folder -> foldersAbove(folder).size());
        List<String> sorted = layout.keySet().stream().filter(folder -> layout.get(folder) == kind).sorted(order).toList();
        sorted.stream().filter(folder -> order.compare(folder, sorted.getFirst()) == 0).forEach(originals::add);
    }

    private boolean isInsideExercise(String folder) {
        return foldersAbove(parent(folder)).stream().anyMatch(outer -> layout.get(outer) == Kind.THIS_EXERCISE);
    }

    private void recognize(String folder) {
        Matcher named = NAMED_EXERCISE.matcher(folder);
        boolean isExercise = files.contains(folder + Manifest.FILE) || (folders.contains(folder + "src/")
                && (named.matches() || folders.contains(folder + Sources.ANSWER + "/src/")));
        boolean isKit = folder.endsWith("/kit/") && folders.contains(folder + Sources.MAIN + "/readis/kit/");
        if (isExercise) {
            boolean isOther = named.matches() && !named.group(1).equals(exercise.id());
            layout.put(folder, isOther ? Kind.OTHER_EXERCISE : Kind.THIS_EXERCISE);
        }
        if ((isExercise || isKit) && parent(folder).endsWith("/exercises/")) {
            layout.putIfAbsent(parent(parent(folder)), Kind.COURSE);
        } else if (isKit) {
            layout.putIfAbsent(parent(folder), Kind.COURSE);
        }
    }

    /// A folder such as `12b-ada/src` alone is no sign of the course.
    private boolean isOnlyNamedLikeAnotherExercise() {
        return layout.entrySet().stream().allMatch(folder ->
                folder.getValue() == Kind.OTHER_EXERCISE && !files.contains(folder.getKey() + Manifest.FILE));
    }

    /// The book's own program does not count.
    private boolean isTinyRedis(String folder) {
        return (isCalledTiny(folder) || files.contains(folder + TINY_MAIN)) && innermost(folder)
                .map(outer -> outer.kind() == Kind.COURSE && !isOwnSource(outer.relative(folder))).orElse(true);
    }

    private static boolean isCalledTiny(String folder) {
        return folder.endsWith("/" + TINY + "/");
    }

    /// Whether any part of the submission has the course's layout.
    boolean exists() {
        return !layout.isEmpty();
    }

    /// Whether the submission has a clone or a handout.
    boolean isWhole() {
        return layout.containsValue(Kind.COURSE);
    }

    boolean hasExercise() {
        return layout.containsValue(Kind.THIS_EXERCISE);
    }

    /// False for a copy, such as `01a-ping-old` beside `01a-ping`, or `backup/tiny` beside `tiny`.
    boolean isOriginal(Folder folder) {
        return originals.contains(folder.path());
    }

    /// Whether this is a hidden file or build output.
    static boolean isHidden(String name) {
        return HIDDEN.matcher(name).find();
    }

    /// @param path relative to a clone or a handout; a folder's ends with a slash
    static boolean isOwnSource(String path) {
        return OWN_SOURCES.matcher(path).lookingAt();
    }

    /// Whether a file is outside TinyRedis, and where the course has no sources of its own.
    boolean isMisplaced(String name) {
        return innermost(name).filter(folder -> switch (folder.kind()) {
            case COURSE -> !isOwnSource(folder.relative(name)) && !isForAnotherExercise(folder.relative(name));
            case THIS_EXERCISE -> !ANSWERS.matcher(folder.relative(name)).find();
            case OTHER_EXERCISE, TINY_REDIS -> false;
        }).isPresent();
    }

    /// Exercises share classes, so `solutions/16b/Replica.java` is no work for 16c.
    private boolean isForAnotherExercise(String path) {
        return EXERCISE_ID.matcher(path).find() && !path.contains(exercise.id());
    }

    /// The folder that the student has added around a file, such as `solution` or `tiny-09`.
    String addedFolder(String name) {
        Folder folder = innermost(name).orElseThrow();
        return folder.kind() == Kind.TINY_REDIS ? folder.path()
                : name.substring(0, name.indexOf('/', folder.path().length()) + 1);
    }

    /// A copy of only a module's sources has no `pom.xml`.
    boolean isInCopyOfModule(String name, Folder outer) {
        boolean isInPackage = !parent(name).equals(outer.path()) && files.contains(parent(name) + PACKAGE_INFO);
        return isInPackage || foldersAbove(name).stream()
                .takeWhile(folder -> !folder.equals(outer.path())).anyMatch(modules::contains);
    }

    Optional<Folder> innermost(String name) {
        return foldersAbove(name).stream().filter(layout::containsKey).findFirst()
                .map(path -> new Folder(path, layout.get(path)));
    }

    /// From the inside out, each with a slash at its end.
    private static List<String> foldersAbove(String name) {
        return IntStream.range(0, name.length()).filter(i -> name.charAt(i) == '/')
                .limit(MAX_DEPTH).mapToObj(slash -> name.substring(0, slash + 1)).toList().reversed();
    }

    private static String parent(String folder) {
        return folder.substring(0, folder.lastIndexOf('/', folder.length() - 2) + 1);
    }
}
