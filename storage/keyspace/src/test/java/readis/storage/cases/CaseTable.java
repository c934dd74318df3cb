package readis.storage.cases;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import readis.storage.cases.Case.State;

/// Reads the table of the module under test. The package's documentation describes the format.
final class CaseTable {

    static final Path FILE = Path.of("src/test/resources/cases.txt");

    private static final Pattern VARIABLE = Pattern.compile("\\$([a-z]\\w*)");
    private static final String ARROW = " => ";
    private static final List<Line> TTLS = Line.several(
            "PEXPIREAT a 4102444800001; PEXPIREAT b 4102444800002; PEXPIREAT c 4102444800003");
    private static final List<Line> KEY_STATES = Line.several("""
            OBJECT ENCODING a; PEXPIRETIME a; DEBUG DIGEST-VALUE a;
            OBJECT ENCODING b; PEXPIRETIME b; DEBUG DIGEST-VALUE b""");

    private final List<Row> rows = new ArrayList<>();
    private final Map<String, String> variables = new HashMap<>();
    private final Map<String, State> states = new HashMap<>();
    private final Map<String, String> settings = new HashMap<>();
    private List<State> chosenStates = List.of();
    private List<Line> observations = KEY_STATES;
    private Optional<Pattern> ignored = Optional.empty();
    private String oracle = "7.2";

    private CaseTable() {
    }

    static List<Row> read() throws IOException {
        CaseTable table = new CaseTable();
        List<String> lines = Files.readAllLines(FILE);
        for (int i = 0; i < lines.size(); i++) {
            if (!lines.get(i).isBlank() && !lines.get(i).startsWith("#")) {
                table.parse(i + 1, table.substitute(lines.get(i)));
            }
        }
        return table.rows;
    }

    /// Writes the checksum of a row into the file.
    static void record(Row row, String checksum) throws IOException {
        List<String> lines = Files.readAllLines(FILE);
        String command = lines.get(row.number() - 1).split(ARROW, 2)[0].strip();
        lines.set(row.number() - 1, "%-108s%s%s".formatted(command, ARROW, checksum));
        Files.writeString(FILE, String.join("\n", lines) + "\n");
    }

    private String substitute(String line) {
        return VARIABLE.matcher(line).replaceAll(name -> Matcher.quoteReplacement(defined(variables, name.group(1))));
    }

    private static <T> T defined(Map<String, T> definitions, String name) {
        return Objects.requireNonNull(definitions.get(name), () -> name + " is not defined in " + FILE);
    }

    private void parse(int number, String line) {
        String keyword = line.split(" ", 2)[0];
        String rest = line.substring(keyword.length()).strip();
        String[] definition = rest.split(" ?= ?", 2);
        switch (keyword) {
            case "let" -> variables.put(definition[0], definition[1]);
            case "state" -> states.put(definition[0], new State(definition[0], join(Line.several(definition[1]), TTLS)));
            case "on" -> chosenStates = Stream.of(rest.split(" +")).map(name -> defined(states, name)).toList();
            case "observe" -> observations = join(KEY_STATES, Line.several(rest));
            case "config" -> configure(rest.split(" +"));
            case "ignore" -> ignored = Optional.of(rest).filter(regex -> !regex.isEmpty()).map(Pattern::compile);
            case "oracle" -> oracle = rest;
            default -> addRow(number, line.split(ARROW));
        }
    }

    private void configure(String[] words) {
        for (int i = 0; i < words.length; i += 2) {
            settings.put(words[i], words[i + 1]);
        }
    }

    private void addRow(int number, String[] parts) {
        String checksum = parts.length > 1 ? parts[1] : "";
        rows.add(new Row(number, parts[0].strip(), checksum, chosenStates, observations, Map.copyOf(settings), ignored,
                oracle));
    }

    private static List<Line> join(List<Line> first, List<Line> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
