package readis.report.platform;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import readis.report.SubmittedFiles;

/// Those of one student's exported files that are graded.
///
/// @param notes what the card says about the others
/// @param doubt why the student may have meant other files, as a clause
record Attempt(List<ExportedFile> files, List<String> notes, Optional<String> doubt) {

    /// The last attempt that has source files, because students hand in their report afterwards.
    static Attempt lastWithSources(List<ExportedFile> all) {
        NavigableMap<String, List<ExportedFile>> attempts = new TreeMap<>();
        all.forEach(file -> attempts.computeIfAbsent(file.name().attempt(), _ -> new ArrayList<>()).add(file));
        if (attempts.size() == 1) {
            return new Attempt(all, List.of(), Optional.empty());
        }
        String last = attempts.descendingKeySet().stream().filter(time -> !sources(attempts.get(time)).isEmpty()).findFirst()
                .orElse(attempts.lastKey());
        List<ExportedFile> files = attempts.remove(last);
        String graded = attempts.higherKey(last) == null ? "the last one" : "the last one with source files";
        List<String> notes = new ArrayList<>();
        for (String time : attempts.keySet()) {
            notes.add("Ignored the attempt from %s: %s, from %s, was graded.".formatted(time, graded, last));
        }
        return new Attempt(files, notes, leftBehind(attempts.values().stream().flatMap(List::stream).toList(), files));
    }

    /// A student who uploads two files one after the other has made two attempts.
    private static Optional<String> leftBehind(List<ExportedFile> ignored, List<ExportedFile> graded) {
        Set<String> names = sources(ignored);
        names.removeAll(sources(graded));
        if (names.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("only an earlier attempt has " + SubmittedFiles.someOf(List.copyOf(names)));
    }

    private static Set<String> sources(List<ExportedFile> files) {
        return files.stream().flatMap(file -> file.sources().stream()).collect(Collectors.toCollection(TreeSet::new));
    }
}
