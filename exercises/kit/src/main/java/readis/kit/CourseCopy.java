package readis.kit;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Where a student writes one exercise, in a submission that has the course's layout: a clone, a handout, or an exercise's
/// folder. The rest of such a copy has reference solutions, and other work with classes of the same names, and is not read.
///
///     readis/                     a course folder: only its loose files are read
///       exercises/02a-growing/    the exercise's folder: `src` and its loose files are read
///       exercises/03a-lazy/       another exercise's: nothing is read
///       tiny/                     TinyRedis: read only for the exercises on it
///
/// The innermost of these folders decides, and a file outside of them is read. All paths start with a slash.
final class CourseCopy {

    /// The folder in which the book has students write TinyRedis.
    static final String TINY = "tiny";
    static final String TINY_MAIN = "TinyRedis.java";

    /// Limits the work for a zip whose entries have thousands of folder levels.
    private static final int MAX_DEPTH = 32;
    private static final Pattern NAMED_EXERCISE = Pattern.compile("(?s).*/(\\d\\d[a-z])-[^/]*/");
    /// A file directly in a folder, or in a zip that is. The course has no Java files and no zips there.
    private static final Pattern LOOSE = Pattern.compile("(?is)[^/]*(\\.zip/.*)?");

    private enum Kind { COURSE, THIS_EXERCISE, OTHER_EXERCISE, TINY_REDIS }

    private record Folder(String path, Kind kind) {

        String relative(String name) {
            return name.substring(path.length());
        }

        boolean hasLoose(String name) {
            return LOOSE.matcher(relative(name)).matches();
        }
    }

    private final Exercise exercise;
    private final Set<String> files;
    private final Set<String> folders = new TreeSet<>();
    private final Map<String, Kind> layout = new HashMap<>();
    private final boolean hasTiny;

    CourseCopy(Exercise exercise, List<String> names) {
        this.exercise = exercise;
        files = Set.copyOf(names);
        names.forEach(name -> folders.addAll(foldersAbove(name)));
        folders.forEach(this::recognize);
        if (isOnlyNamedLikeAnotherExercise()) {
            layout.clear();
        } else {
            folders.stream().filter(this::isTinyRedis).forEach(folder -> layout.putIfAbsent(folder, Kind.TINY_REDIS));
        }
        hasTiny = layout.keySet().stream().anyMatch(CourseCopy::isCalledTiny);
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

    /// The book's own program is inside a module. A student's is not, though it may have a `pom.xml` of its own.
    private boolean isTinyRedis(String folder) {
        return (isCalledTiny(folder) || files.contains(folder + TINY_MAIN)) && innermost(folder)
                .map(outer -> outer.kind() == Kind.COURSE && !isInModule(parent(folder), outer)).orElse(true);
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

    /// Whether a file is in a place where students write this exercise, other than TinyRedis.
    boolean isRead(String name) {
        return innermost(name).map(folder -> switch (folder.kind()) {
            case COURSE -> folder.hasLoose(name);
            case THIS_EXERCISE -> folder.hasLoose(name) || folder.relative(name).startsWith("src/");
            case OTHER_EXERCISE, TINY_REDIS -> false;
        }).orElse(true);
    }

    /// Whether a file is part of the student's TinyRedis. Beside `tiny`, a folder such as `tiny-03` is only a copy.
    boolean isInTinyRedis(String name) {
        return innermost(name).filter(folder -> folder.kind() == Kind.TINY_REDIS)
                .filter(folder -> isCalledTiny(folder.path()) || !hasTiny).isPresent();
    }

    /// Whether a file that is not read is where the course has no sources of its own. This affects a note, and no points.
    boolean isMisplaced(String name) {
        return innermost(name).filter(folder -> switch (folder.kind()) {
            case COURSE -> !folder.relative(name).startsWith(Starter.LIBRARY) && !isInModule(name, folder);
            case THIS_EXERCISE -> !folder.relative(name).startsWith(Sources.ANSWER + "/");
            case OTHER_EXERCISE, TINY_REDIS -> false;
        }).isPresent();
    }

    private boolean isInModule(String name, Folder course) {
        boolean isClone = !folders.contains(course.path() + Starter.PACKAGED) || files.contains(course.path() + "pom.xml");
        return isClone && foldersAbove(name).stream().takeWhile(folder -> !folder.equals(course.path()))
                .anyMatch(folder -> files.contains(folder + "pom.xml"));
    }

    private Optional<Folder> innermost(String name) {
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
