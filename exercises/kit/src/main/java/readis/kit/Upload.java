package readis.kit;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import readis.report.FileNames;
import readis.report.Student;
import readis.report.SubmittedFiles;
import readis.report.SubmittedFiles.Entry;

/// The Java files of a submission, and the reason why each other file was skipped. Nothing is unpacked to the disk.
final class Upload {

    static final int MAX_SOURCE_BYTES = 1 << 20;

    private static final int MAX_TOTAL_BYTES = 128 << 20;
    /// Hidden files and build output.
    private static final Pattern IGNORED = Pattern.compile("/(\\.[^./]|target/)");

    private final Exercise exercise;
    private final Predicate<StudentFile> isWork;
    private final List<StudentFile> listings;
    private final Map<String, StudentFile> parsed = new HashMap<>();
    private List<StudentFile> sources = List.of();
    /// The work in TinyRedis that is not graded, because the exercise's folder has another version.
    private List<String> superseded = List.of();
    private List<Entry> entries = List.of();
    private CourseCopy copy;
    private int totalBytes;

    private Upload(Exercise exercise, Predicate<StudentFile> isWork, List<StudentFile> listings) {
        this.exercise = exercise;
        this.isWork = isWork;
        this.listings = listings;
        copy = new CourseCopy(exercise, List.of());
    }

    /// @param isWork recognizes a file that the student has worked on; zips are opened until one is found
    /// @param listings the book's versions of the starter's classes, which are no work
    /// @throws IOException with a message for the student
    static Upload read(Student student, Exercise exercise, Predicate<StudentFile> isWork, List<StudentFile> listings)
            throws IOException {
        Upload upload = new Upload(exercise, isWork, listings);
        try (SubmittedFiles files = SubmittedFiles.of(student)) {
            do {
                upload.select(files.files());
            } while (upload.sources.stream().noneMatch(isWork) && files.openZips(upload::isSearched));
        }
        return upload;
    }

    List<StudentFile> sources() {
        return sources;
    }

    /// Whether this is a clone or a handout, in which the exercise is not begun.
    boolean isUntouchedCourse() {
        return copy.isWhole() && sources.stream().noneMatch(isWork);
    }

    private void select(List<Entry> all) throws IOException {
        entries = all.stream().filter(entry -> !entry.name().endsWith("/")).toList();
        copy = new CourseCopy(exercise, entries.stream().map(entry -> "/" + entry.name()).toList());
        sources = readSources(this::isSearched);
        if (exercise.isOnTinyRedis()) {
            choosePlace(readSources(name -> !isIgnored(name) && copy.isInTinyRedis("/" + name)));
        }
    }

    /// An exercise on TinyRedis can be solved in two places. If both have changes, the exercise's folder counts, because
    /// the student's TinyRedis also changes for other reasons.
    private void choosePlace(List<StudentFile> tiny) {
        List<StudentFile> work = tiny.stream().filter(isWork)
                .filter(file -> listings.stream().noneMatch(file::hasSameClasses)).toList();
        if (sources.stream().anyMatch(isWork)) {
            superseded = work.stream().filter(file -> sources.stream().noneMatch(file::hasSameClasses))
                    .map(StudentFile::name).toList();
        } else if (!work.isEmpty()) {
            sources = tiny;
        }
    }

    private static boolean isIgnored(String name) {
        return IGNORED.matcher("/" + name).find();
    }

    private boolean isSearched(String name) {
        return !isIgnored(name) && copy.isRead("/" + name);
    }

    private List<StudentFile> readSources(Predicate<String> isWanted) throws IOException {
        List<StudentFile> found = new ArrayList<>();
        for (Entry entry : entries) {
            String name = entry.name();
            if (entry.isFile() && name.toLowerCase(Locale.ROOT).endsWith(".java") && isWanted.test(name)) {
                if (!parsed.containsKey(name)) {
                    parsed.put(name, StudentFile.parse(name, text(entry)));
                }
                found.add(parsed.get(name));
            }
        }
        return List.copyOf(found);
    }

    private String text(Entry entry) throws IOException {
        try (InputStream in = entry.content().open()) {
            byte[] bytes = in.readNBytes(MAX_SOURCE_BYTES + 1);
            totalBytes += bytes.length;
            if (bytes.length > MAX_SOURCE_BYTES || totalBytes > MAX_TOTAL_BYTES) {
                throw new IOException("%s exceeds the limit of %s MB per source file or %s MB in total".formatted(
                        entry.name(), MAX_SOURCE_BYTES >> 20, MAX_TOTAL_BYTES >> 20));
            }
            return SubmittedFiles.text(bytes);
        }
    }

    /// Names the skipped files, except those that came with the course. Hidden files, build output and misplaced files are
    /// listed only if they may hold a class for which no work was found.
    ///
    /// @param lacking the full names of those classes
    List<String> notes(List<String> lacking) {
        Map<String, List<String>> byReason = new LinkedHashMap<>();
        byReason.put("the changed files in %s were graded instead".formatted(exercise.workFolder()), superseded);
        for (Entry entry : entries) {
            String name = entry.name();
            boolean isSuspect = lacking.stream().anyMatch(type -> mayBeWork(name, type));
            if (!parsed.containsKey(name) && (isSuspect || (isSearched(name) && isStudents(entry)))) {
                byReason.computeIfAbsent(reason(entry), _ -> new ArrayList<>()).add(name);
            }
        }
        return byReason.entrySet().stream()
                .flatMap(group -> SubmittedFiles.ignored(group.getValue(), group.getKey()).stream()).toList();
    }

    private boolean mayBeWork(String name, String type) {
        if (copy.isRead("/" + name)) {
            return isNamedAfter(name, type) && (sources.isEmpty() || !name.endsWith(".class"));
        }
        return !isIgnored(name) && copy.isMisplaced("/" + name)
                && (FileNames.isZip(name) || (name.endsWith(".java") && isNamedAfter(name, type)));
    }

    private static boolean isNamedAfter(String name, String type) {
        return name.matches("(?is)(.*[^a-z])?" + StudentFile.simpleName(type) + "[^a-z$/][^/]*");
    }

    private boolean isStudents(Entry entry) {
        String name = entry.name();
        if (!sources.isEmpty() && name.matches("(?s).*\\.(class|jar|sh)") && exercise.isOnTinyRedis()) {
            return false;
        }
        if (("/" + name).endsWith("/" + WeekName.FILE)) {
            return false;
        }
        return !copy.exists() || entry.link().isPresent() || FileNames.isZip(name) || FileNames.isOtherArchive(name)
                || (FileNames.isDocument(name) && !name.matches("(?s).*(\\.md|/resources/.*)"));
    }

    private String reason(Entry entry) {
        String name = entry.name();
        if (!copy.isRead("/" + name)) {
            return "in a copy of the course, your work must be in " + exercise.workFolder();
        } else if (isIgnored(name)) {
            return "hidden files and the folder target are skipped";
        } else if (entry.link().isPresent()) {
            return "symbolic links are not followed";
        } else if (FileNames.isZip(name)) {
            return "a zip is not unpacked if it is beside changed sources or nested too deeply";
        }
        return FileNames.isOtherArchive(name) ? "only zips are unpacked" : "only .java files are graded";
    }
}
