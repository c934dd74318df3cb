package readis.kit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// A student's repository of the [ToyCourse], and a model of the list of places in `docs/course/grading-details.md`.
///
/// @param versions each has a different solution, with its own version of a class that the solution uses
record Layout(boolean isClone, boolean isOnTiny, Set<Spot> versions, Set<Clutter> clutter) {

    static final String EXERCISE = "exercises/99z-counting/";
    static final String PACKAGE = "src/main/java/toy/";
    static final String COUNTER = PACKAGE + "Counter.java";

    /// A folder in which a student may keep a solution or a draft.
    enum Spot {
        SRC(1, EXERCISE + PACKAGE),
        TOP(2, ""),
        BESIDE_SRC(2, EXERCISE),
        RENAMED_EXERCISE(2, "exercises/99z-counting-old/" + PACKAGE),
        EXERCISE_AT_TOP(2, "99z-counting/" + PACKAGE),
        COPY_OF_COURSE(2, "backup/" + EXERCISE + PACKAGE),
        TINY(3, "tiny/"),
        SOLUTION(4, "solution/"),
        PROJECT(4, "mine/" + PACKAGE),
        COPY_OF_SRC(4, EXERCISE + "src copy/main/java/toy/"),
        COPY_OF_TINY(4, "old/tiny/"),
        PACK(5, "pack.zip/99z-counting/" + PACKAGE),
        ZIP_AT_TOP(5, "work.zip/"),
        ZIP_IN_FOLDER(6, "sent/work.zip/");

        private final int rank;
        private final String folder;

        Spot(int rank, String folder) {
            this.rank = rank;
            this.folder = folder;
        }

        String file() {
            return folder + "Counter.java";
        }

        boolean isZipped() {
            return folder.contains(".zip/");
        }

        /// The files to compile, by name.
        Map<String, String> solution() {
            return Map.of("Helper.java", "package toy; class Helper { int %s; }".formatted(this), "Counter.java", """
                    package toy;
                    class Counter { Helper helper; Thread.State %s; }
                    """.formatted(this));
        }
    }

    /// Files that are no work on this exercise.
    enum Clutter {
        DAMAGED_ZIP("PK", "notes/slides.zip"),
        LFS_POINTERS("version 1", "a.zip", "b.zip", "c.zip", "d.zip"),
        DAMAGED_ZIP_IN_SRC("", EXERCISE + "src/old.zip"),
        OTHER_ZIP("", "photos.zip/one.png", "photos.zip/more.zip"),
        NAMESAKE_AT_TOP("class Counter { }", "Counter.java"),
        NAMESAKE_IN_FOLDER("package other; class Counter { }", "notes/Counter.java"),
        NAMESAKE_IN_ZIP("class Counter { }", "server.zip/Counter.java"),
        NAMESAKE_OF_JDK_CLASS("class State { Missing missing; }", "State.java", "solution/State.java"),
        TINY_REDIS_AT_TOP("class TinyRedis { }", "TinyRedis.java"),
        SCRATCH("class Scratch { int", "Scratch.java", EXERCISE + PACKAGE + "Scratch.java"),
        NAMESAKE_WITH_SYNTAX_ERROR("class Counter { } int one() { } }", "drafts/Counter.java"),
        HUGE_SOURCE(" ".repeat(Upload.MAX_SOURCE_BYTES + 1), "Data.java"),
        NOTES("Read chapter 3", "week.md", "Counter.md", "report.pdf"),
        HIDDEN_COPIES(ToyCourse.ANSWER, ".history/" + EXERCISE + COUNTER, EXERCISE + "target/" + COUNTER),
        OTHER_EXERCISE(ToyCourse.ANSWER, "exercises/98z-earlier/" + COUNTER, "solutions/98z/Counter.java"),
        COPY_OF_MODULE(ToyCourse.ANSWER, "protocol-old/" + COUNTER, "protocol-old/" + PACKAGE + "package-info.java"),
        ZIP_OF_MODULE(ToyCourse.ANSWER, "protocol.zip/" + COUNTER, "protocol.zip/" + PACKAGE + "package-info.java");

        private final String text;
        /// One per line.
        private final String names;

        Clutter(String text, String... names) {
            this.text = text;
            this.names = String.join("\n", names);
        }
    }

    /// The versions in the first place that has any.
    List<Spot> first() {
        return versions.stream().filter(spot -> versions.stream().allMatch(other -> rank(spot) <= rank(other))).toList();
    }

    private int rank(Spot spot) {
        return spot == Spot.TINY && !isOnTiny ? Spot.SOLUTION.rank : spot.rank;
    }

    /// Creates the grader's course in an empty folder.
    ToyCourse course(Path folder) {
        ToyCourse toy = ToyCourse.in(folder);
        if (isOnTiny) {
            toy.write(Manifest.FILE, Sources.read(toy.folder().resolve(Manifest.FILE)) + "beside = TinyRedis\n");
        }
        return toy;
    }

    /// The text of each file, with zips as folders.
    Map<String, String> files(ToyCourse toy) {
        String starter = Sources.read(toy.folder().resolve(COUNTER));
        Map<String, String> files = new TreeMap<>(Map.of(EXERCISE + Manifest.FILE, "", EXERCISE + COUNTER, starter,
                "tiny/TinyRedis.java", "class TinyRedis { }"));
        files.putAll(isClone ? Map.of("pom.xml", "", "protocol/pom.xml", "", "protocol/" + COUNTER, ToyCourse.ANSWER,
                EXERCISE + "answer/" + COUNTER, ToyCourse.ANSWER) : Map.of("lib/starters/99z/" + COUNTER, starter));
        clutter.forEach(kind -> kind.names.lines().forEach(name -> files.put(name, kind.text)));
        versions.forEach(spot -> spot.solution().forEach((name, text) -> files.put(spot.folder + name, text)));
        return files;
    }

    /// Writes `files`, and turns each outermost folder that is named like a zip into one.
    static void write(Map<String, String> files, Path root) throws IOException {
        for (Map.Entry<String, String> file : files.entrySet()) {
            String name = onDisk(file.getKey());
            Sources.write(root.resolve(name), file.getValue());
            if (!name.equals(file.getKey())) {
                writeZip(files, name + "/", root.resolve(name));
            }
        }
    }

    /// The file itself, or the zip that has it.
    static String onDisk(String name) {
        return name.replaceFirst("\\.zip/.*", ".zip");
    }

    private static void writeZip(Map<String, String> files, String prefix, Path path) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(path))) {
            for (Map.Entry<String, String> file : files.entrySet()) {
                if (file.getKey().startsWith(prefix)) {
                    zip.putNextEntry(new ZipEntry(file.getKey().substring(prefix.length())));
                    zip.write(file.getValue().getBytes(UTF_8));
                }
            }
        }
    }
}
