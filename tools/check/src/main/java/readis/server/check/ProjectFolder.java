package readis.server.check;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import readis.report.FileNames;
import readis.report.NotGraded;
import readis.report.SubmittedFiles;
import readis.report.SubmittedFiles.Entry;

/// Where in a submission the command runs: in the outermost folder that has a file which the command names, such as
/// `run.sh`. If there is none, it runs where the files other than documents begin.
///
/// @param name the folder's path in the submission: empty, or ending with a slash
/// @param files the whole submission, with as many zips opened as it took
/// @param notes what the card says about the search
/// @param missing the files that the command names, if none was found, with advice on a misspelt one;
///     it may yet build them
record ProjectFolder(String name, List<Entry> files, List<String> notes, List<String> missing) {

    private static final String TINY_REDIS = "TinyRedis.java";
    /// Every clone and every handout has this file.
    private static final String COURSE_SCRIPT = "exercises/grade";

    /// @throws IOException if it is not clear which of several versions counts
    static ProjectFolder find(SubmittedFiles submitted, List<String> command) throws IOException {
        List<String> words = words(String.join(" ", command));
        // In `cd src && ./server`, only the first command says anything about the folder that it starts in.
        List<String> paths = words(String.join(" ", command).replaceFirst("(?s)[;&|\n].*", "")).stream()
                .filter(word -> word.matches("(\\./)?\\w[-\\w./]*") && word.matches(".*[./].+"))
                .map(word -> word.replaceFirst("^\\./", "")).toList();
        Optional<List<Entry>> unpacked = Optional.empty();
        List<Entry> files;
        do {
            files = paths.contains(TINY_REDIS) ? withoutCourse(submitted.files()) : submitted.files();
            Optional<ProjectFolder> found = withOneOf(paths, files);
            if (found.isPresent()) {
                return found.get();
            }
            if (unpacked.isEmpty() && work(files, "").anyMatch(name -> !FileNames.isZip(name))) {
                unpacked = Optional.of(files);
            }
        } while ((unpacked.isEmpty() || !paths.isEmpty()) && submitted.openZips(_ -> true));
        List<Entry> all = unpacked.orElse(files);
        List<String> missing = paths.stream().map(path -> withAdvice(path, all)).toList();
        return new ProjectFolder(top(all, "", words), all, List.of(), missing);
    }

    /// Present if no program was found, and it may be in an archive that was not opened, or in `server.py.txt`.
    Optional<NotGraded> unopenedWork() {
        List<String> work = work(files, "").toList();
        boolean lacksProgram = !missing.isEmpty() || work.stream().allMatch(FileNames::isOtherArchive);
        Stream<String> texts = files.stream().map(Entry::name)
                .filter(file -> missing.stream().anyMatch(path -> ("/" + file).endsWith("/" + path + ".txt")));
        return NotGraded.ifAnyUnopened(Stream.concat(work.stream().filter(FileNames::isOtherArchive), texts).toList())
                .filter(_ -> lacksProgram);
    }

    /// On macOS and Windows, a name in the wrong case works, so the student has no other way to notice it.
    private static String withAdvice(String path, List<Entry> files) {
        Pattern ending = Pattern.compile("(?i)(?<=^|/)" + Pattern.quote(path) + "$");
        return files.stream().flatMap(file -> ending.matcher(file.name()).results()).findFirst()
                .map(other -> "%s (rename %s, which differs in case)".formatted(path, other.group())).orElse(path);
    }

    /// In a clone or a handout, the student's TinyRedis is the folder `tiny`. If it is not there, the search goes on, but
    /// must not find the book's own program.
    private static List<Entry> withoutCourse(List<Entry> files) {
        List<String> courses = foldersWith(COURSE_SCRIPT, files);
        List<Entry> tiny = files.stream().filter(file -> isInFolder(file, courses, "tiny/")).toList();
        if (foldersWith(TINY_REDIS, tiny).isEmpty()) {
            return files.stream().filter(file -> !isInFolder(file, courses, "docs/")).toList();
        }
        return files.stream().filter(file -> isInFolder(file, courses, "tiny/") || !isInFolder(file, courses, "")).toList();
    }

    private static boolean isInFolder(Entry file, List<String> parents, String folder) {
        return parents.stream().anyMatch(parent -> file.name().startsWith(parent + folder));
    }

    /// The outermost comes first.
    private static List<String> foldersWith(String path, List<Entry> files) {
        return files.stream().map(Entry::name).filter(name -> ("/" + name).endsWith("/" + path))
                .map(name -> name.substring(0, name.length() - path.length()))
                .sorted(Comparator.comparingLong(ProjectFolder::depth)).toList();
    }

    private static List<String> words(String command) {
        return List.of(command.split("[\\s;&|'\"]+", -1));
    }

    private static Optional<ProjectFolder> withOneOf(List<String> paths, List<Entry> files) throws IOException {
        for (String path : paths) {
            List<String> folders = foldersWith(path, files);
            if (folders.size() > 1 && depth(folders.get(0)) == depth(folders.get(1))) {
                throw new NotGraded(NotGraded.Cause.VERSIONS, "it has both %s%s and %s%s. Keep only one"
                        .formatted(folders.get(0), path, folders.get(1), path));
            }
            if (!folders.isEmpty()) {
                List<String> others = folders.stream().skip(1).map(folder -> folder + path).toList();
                return Optional.of(new ProjectFolder(folders.getFirst(), files,
                        SubmittedFiles.ignored(others, folders.getFirst() + path + " was run"), List.of()));
            }
        }
        return Optional.empty();
    }

    private static long depth(String folder) {
        return folder.chars().filter(character -> character == '/').count();
    }

    /// Skips the extra folder levels that zipping a folder adds.
    private static String top(List<Entry> files, String folder, List<String> words) {
        List<String> children = work(files, folder).map(name -> name.replaceFirst("(?s)/.*", "/")).distinct().toList();
        boolean descends = children.size() == 1 && children.getFirst().endsWith("/")
                && words.stream().noneMatch(word -> ("/" + word + "/").contains("/" + children.getFirst()));
        return descends ? top(files, folder + children.getFirst(), words) : folder;
    }

    /// The paths below `folder`, other than those of documents and hidden files.
    private static Stream<String> work(List<Entry> files, String folder) {
        return files.stream().map(Entry::name).filter(name -> name.startsWith(folder) && !name.endsWith("/"))
                .map(name -> name.substring(folder.length()))
                .filter(name -> !name.startsWith(".") && !FileNames.isDocument(name));
    }
}
