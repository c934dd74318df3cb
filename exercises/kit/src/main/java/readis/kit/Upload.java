package readis.kit;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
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
    /// Hidden files, build output, and the solutions and starters that come with the course.
    private static final Pattern IGNORED = Pattern.compile("/(\\.[^./]|target/|answer/src/|lib/starters/)");

    private final Map<String, StudentFile> sources = new TreeMap<>();
    private final boolean hasOtherWork;
    private List<Entry> entries = List.of();
    private CourseCopy copy;
    private int totalBytes;

    private Upload(Exercise exercise) {
        hasOtherWork = !exercise.beside().isEmpty();
        copy = new CourseCopy(exercise, List.of());
    }

    /// @param isWork recognizes a file that the student has worked on; zips are opened until one is found
    /// @throws IOException with a message for the student
    static Upload read(Student student, Exercise exercise, Predicate<StudentFile> isWork) throws IOException {
        Upload upload = new Upload(exercise);
        try (SubmittedFiles files = SubmittedFiles.of(student)) {
            do {
                upload.entries = files.files().stream().filter(entry -> !entry.name().endsWith("/")).toList();
                upload.copy = new CourseCopy(exercise, upload.entries.stream().map(entry -> "/" + entry.name()).toList());
                upload.readSources();
            } while (upload.sources().stream().noneMatch(isWork) && files.openZips(upload::isSearched));
        }
        return upload;
    }

    List<StudentFile> sources() {
        return List.copyOf(sources.values());
    }

    private boolean isSearched(String name) {
        return !IGNORED.matcher("/" + name).find() && !copy.isForeign("/" + name);
    }

    private void readSources() throws IOException {
        for (Entry entry : entries) {
            String name = entry.name();
            if (entry.isFile() && name.toLowerCase(Locale.ROOT).endsWith(".java") && isSearched(name)
                    && !sources.containsKey(name)) {
                sources.put(name, StudentFile.parse(name, text(entry)));
            }
        }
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

    /// Names the skipped files. Those that came with the course or from a build are left out, unless they are named after a
    /// class for which no work was found.
    ///
    /// @param lacking the full names of those classes
    List<String> notes(List<String> lacking) {
        Map<String, List<String>> byReason = new LinkedHashMap<>();
        for (Entry entry : entries) {
            String name = entry.name();
            boolean isSuspect = !name.contains(Starter.PACKAGED) && lacking.stream().anyMatch(type ->
                    name.matches("(?is)(.*[^a-z])?" + StudentFile.simpleName(type) + "[^a-z$/][^/]*"))
                    && (sources.isEmpty() || !name.endsWith(".class"));
            if (!sources.containsKey(name) && (isSuspect || (isSearched(name) && isStudents(entry)))) {
                byReason.computeIfAbsent(reason(entry), _ -> new ArrayList<>()).add(name);
            }
        }
        return byReason.entrySet().stream()
                .flatMap(group -> SubmittedFiles.ignored(group.getValue(), group.getKey()).stream()).toList();
    }

    private boolean isStudents(Entry entry) {
        String name = entry.name();
        if (hasOtherWork && !sources.isEmpty() && name.matches("(?s).*\\.(class|jar|sh)")) {
            return false;
        }
        return !copy.exists() || entry.link().isPresent() || FileNames.isZip(name) || FileNames.isOtherArchive(name)
                || (FileNames.isDocument(name) && !name.matches("(?s).*(\\.md|replays/[^/]*|/resources/.*)"));
    }

    private String reason(Entry entry) {
        String name = entry.name();
        if (copy.isForeign("/" + name)) {
            return "only the student's own folders are searched, not those of Readis or of other exercises";
        } else if (!isSearched(name)) {
            return "hidden files and the folders target and answer are skipped";
        } else if (entry.link().isPresent()) {
            return "symbolic links are not followed";
        } else if (FileNames.isZip(name)) {
            return "a zip is not unpacked if it is beside changed sources or nested too deeply";
        }
        return FileNames.isOtherArchive(name) ? "only zips are unpacked" : "only .java files are graded";
    }
}
