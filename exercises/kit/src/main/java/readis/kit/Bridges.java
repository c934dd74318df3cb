package readis.kit;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import readis.report.SubmittedFiles;

/// Adapts a solution that began from an earlier release's starter to today's internals, just before it is compiled.
///
/// A starter is a copy of a real class and uses package-private members. Keeping every old member in the reference would
/// undo its encapsulation, so the differences are listed in a resource per class, `bridges/CLASS.txt`:
///
///     # a comment
///     REGEX                   recognizes an old file, and must not match the adapted one
///     REGEX => REPLACEMENT    any number of rules, applied in order; they keep the line numbers
///     ---
///     members to add to the class
final class Bridges {

    private Bridges() {
    }

    /// The text of a source file, adapted if it is from an earlier release.
    static String read(Path file) {
        String type = file.getFileName().toString().replaceFirst("\\.java$", "");
        try (InputStream bridge = Bridges.class.getResourceAsStream("bridges/" + type + ".txt")) {
            String source = Sources.read(file);
            return bridge == null ? source : apply(SubmittedFiles.text(bridge.readAllBytes()), type, source);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static String apply(String bridge, String type, String source) {
        String[] parts = bridge.split("(?m)^---\n", 2);
        List<String> rules = parts[0].lines().filter(line -> !line.isBlank() && !line.startsWith("#")).toList();
        if (!Pattern.compile(rules.getFirst()).matcher(source).find()) {
            return source;
        }
        String text = source;
        for (String rule : rules.subList(1, rules.size())) {
            String[] sides = rule.split(" => ", 2);
            text = text.replaceAll(sides[0], sides[1]);
        }
        int end = SourceFile.parse(text).methods().stream().filter(method -> method.path().matches(type + "\\.\\w+"))
                .mapToInt(SourceFile.Declared::end).filter(position -> position > 0).max().orElse(text.length());
        return text.substring(0, end) + ("\n\n" + parts[1]).stripTrailing() + text.substring(end);
    }

    /// Saves the adapted sources in the exercise's folder, for Maven and IDEs. Each original is kept as `NAME.java.orig`.
    static List<Path> upgrade(Exercise exercise) throws IOException {
        List<Path> upgraded = new ArrayList<>();
        for (Path file : Submission.of(exercise).sources()) {
            String adapted = read(file);
            if (!adapted.equals(Sources.read(file))) {
                Path backup = file.resolveSibling(file.getFileName() + ".orig");
                if (Files.exists(backup)) {
                    throw new KitException(backup + " already exists. Move or rename it first");
                }
                Files.copy(file, backup);
                Sources.write(file, adapted);
                upgraded.add(file);
            }
        }
        return upgraded;
    }
}
