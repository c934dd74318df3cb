package readis.server.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.persistence.FileDisk;
import readis.protocol.InlineWords;
import readis.protocol.SurrogateEscape;
import readis.protocol.command.Spelling;

/// One setting as it was written, in a file or on the command line.
///
/// A line that cannot be read is a line as well: so all that is wrong with a file can be told at once.
///
/// @param place where it stands, for error messages
/// @param text the line as it was written
/// @param name the directive
/// @param values its values; most directives have one
/// @param fault why it cannot be read, if it cannot
public record ConfigurationLine(String place, String text, String name, List<String> values, Optional<String> fault) {

    public ConfigurationLine(String place, String text, String name, List<String> values) {
        this(place, text, name, values, Optional.empty());
    }

    static ConfigurationLine unreadable(String place, String text, String fault) {
        return new ConfigurationLine(place, text, "", List.of(), Optional.of(fault));
    }

    /// The values in one text, separated by blanks.
    String value() {
        return String.join(" ", values);
    }

    /// The values in one text, in which each stays one word.
    String quotedValue() {
        return values.stream().map(value -> value.matches("[!-~&&[^\"'\\\\]]+") ? value
                : Spelling.escaped(SurrogateEscape.encode(value))).collect(Collectors.joining(" "));
    }

    /// The settings in a file: YAML when its name says so, otherwise in the form of `redis.conf`. `include` stands for the
    /// lines of other files.
    ///
    /// @throws ConfigurationException when the file cannot be read, or is not YAML though it should be
    public static List<ConfigurationLine> ofFile(Path file) {
        return ofFile(file, List.of());
    }

    /// @param includedBy the files that are being read, each included by the one before
    private static List<ConfigurationLine> ofFile(Path file, List<Path> includedBy) {
        ConfigurationText text = ConfigurationText.read(new FileDisk(), file);
        List<Path> open = Stream.concat(includedBy.stream(), Stream.of(file.toAbsolutePath().normalize())).toList();
        List<ConfigurationLine> lines = isYaml(file) ? YamlConfiguration.lines(file, text.text())
                : ofRedisConf(file, text.lines());
        return lines.stream().flatMap(line -> line.withIncluded(open)).toList();
    }

    /// A directive and its values a line, quoted as in an inline request; blank lines and lines that begin with `#` say
    /// nothing.
    private static List<ConfigurationLine> ofRedisConf(Path file, List<String> texts) {
        List<ConfigurationLine> lines = new ArrayList<>();
        for (int i = 0; i < texts.size(); i++) {
            String text = texts.get(i);
            if (!text.isEmpty() && !text.startsWith("#")) {
                lines.add(ofText(place(file, i + 1), text));
            }
        }
        return lines;
    }

    private static ConfigurationLine ofText(String place, String text) {
        return InlineWords.split(SurrogateEscape.encode(text))
                .map(words -> words.stream().map(SurrogateEscape::decode).toList())
                .map(words -> new ConfigurationLine(place, text, words.getFirst(), words.subList(1, words.size())))
                .orElseGet(() -> unreadable(place, text, "Unbalanced quotes in configuration line"));
    }

    /// This line, or those of the files that it includes. A name may be a pattern, which may find nothing.
    private Stream<ConfigurationLine> withIncluded(List<Path> open) {
        if (!name.equalsIgnoreCase("include")) {
            return Stream.of(this);
        }
        try {
            return values.stream().flatMap(file -> files(file).stream()).flatMap(file -> included(file, open)).toList()
                    .stream();
        } catch (IllegalArgumentException | ConfigurationException unreadable) {
            return Stream.of(unreadable(place, text, unreadable.getMessage()));
        }
    }

    private Stream<ConfigurationLine> included(Path file, List<Path> open) {
        return open.contains(file.toAbsolutePath().normalize())
                ? Stream.of(unreadable(place, text, "Files that include each other")) : ofFile(file, open).stream();
    }

    private static List<Path> files(String name) {
        if (!name.matches(".*[*?\\[].*")) {
            return List.of(Path.of(name));
        }
        Path pattern = Path.of(name).toAbsolutePath();
        Path base = pattern;
        while (base.toString().matches(".*[*?\\[].*")) {
            base = base.getParent();
        }
        PathMatcher matcher = pattern.getFileSystem().getPathMatcher("glob:" + pattern);
        try (Stream<Path> files = Files.exists(base) ? Files.walk(base, pattern.getNameCount() - base.getNameCount())
                : Stream.empty()) {
            return files.filter(matcher::matches).sorted().toList();
        } catch (IOException unreadable) {
            throw ConfigurationText.unreadable(name, unreadable);
        }
    }

    static String place(Path file, int line) {
        return "Reading the configuration file %s, at line %d".formatted(file, line);
    }

    /// Whether a file of this name is read as YAML.
    static boolean isYaml(Path file) {
        return file.toString().matches("(?i).*\\.ya?ml");
    }

    /// The settings on a command line: each `--directive` is followed by its values. As with Redis the first value may begin
    /// with dashes as well, and `--save` needs none.
    ///
    /// @throws ConfigurationException when a word stands before the first directive
    public static List<ConfigurationLine> ofArguments(List<String> arguments) {
        List<ConfigurationLine> lines = new ArrayList<>();
        int position = 0;
        while (position < arguments.size()) {
            String option = arguments.get(position++);
            if (!option.matches("(?s)--.+")) {
                throw new ConfigurationException("'%s' is no directive: write --directive value".formatted(option));
            }
            ConfigurationLine line = ofText("Reading the command line", option.substring(2));
            List<String> values = new ArrayList<>(line.values());
            boolean mayBeEmpty = line.name().equalsIgnoreCase("save");
            while (position < arguments.size()
                    && (values.isEmpty() && !mayBeEmpty || !arguments.get(position).startsWith("--"))) {
                values.add(arguments.get(position++));
            }
            lines.add(line.with(mayBeEmpty && values.isEmpty() ? List.of("") : List.copyOf(values)));
        }
        return lines.stream().flatMap(line -> line.withIncluded(List.of())).toList();
    }

    /// Its text is what would stand in a file, as Redis shows it.
    private ConfigurationLine with(List<String> newValues) {
        String newText = name + newValues.stream().map(value -> " \"" + value + '"').collect(Collectors.joining());
        return new ConfigurationLine(place, fault.isPresent() ? text : newText, name, newValues, fault);
    }
}
