package readis.docs;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import readis.protocol.Request;
import readis.protocol.command.Argument;
import readis.protocol.command.Command;

/// The list `docs/manual/differences.md`: where redis-server 7.2 and Readis may, and must, answer differently.
record Differences(List<Difference> all) {

    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    private static final Pattern NAME = Pattern.compile("\\b[A-Z][A-Z0-9_.-]+( [A-Z][A-Z0-9_.-]+)?\\b");
    private static final Difference NEWER_COMMANDS = read(Repository.here()).named("newer-commands");
    private static final List<String> RELEASED_COMMANDS = Repository.read(
            Repository.here().root().resolve("testing/system/src/test/resources/released/commands.txt")).lines().toList();

    /// One row.
    ///
    /// @param seenIn what stands in code there: a request and a field of its reply, or the name of a test
    record Difference(String id, String what, String redis, String readis, String why, List<String> seenIn) {

        /// The field of the reply to `request` in which this difference shows.
        Optional<String> fieldIn(Request request) {
            boolean concerned = seenIn.size() == 2 && request.name().equalsIgnoreCase(seenIn.getFirst());
            return concerned ? Optional.of(seenIn.getLast()) : Optional.empty();
        }

        /// The names in capitals in the column *what*. A subcommand has two words, as in `CLIENT KILL`.
        List<String> names() {
            return NAME.matcher(what).results().map(MatchResult::group).toList();
        }
    }

    static Differences read(Repository repository) {
        List<Difference> all = Repository.read(repository.docs().resolve("manual/differences.md")).lines()
                .filter(line -> line.startsWith("| `")).map(Differences::row).toList();
        return new Differences(all);
    }

    private static Difference row(String line) {
        String[] cells = line.substring(1, line.length() - 1).split("\\|");
        if (cells.length != 6) {
            throw new IllegalArgumentException("a difference has six cells: " + line);
        }
        return new Difference(codes(cells[0]).getFirst(), cells[1].strip(), cells[2].strip(), cells[3].strip(),
                cells[4].strip(), codes(cells[5]));
    }

    private static List<String> codes(String cell) {
        Matcher code = CODE.matcher(cell);
        return code.results().map(found -> found.group(1)).toList();
    }

    /// Whether the redis-server that is asked knows nothing of `command`: it came later, had gone by then, or is only here.
    ///
    /// The last release had every command of the oracle. So a command that was added since is left out of the comparisons
    /// even before the page lists it, and only [DifferencesOracleTest] fails, with the remedy.
    static boolean isNewerThanOracle(Command command) {
        return isListedAsNewer(command) || !RELEASED_COMMANDS.contains(command.fullName());
    }

    /// Whether the row `newer-commands` names this command, or its container.
    static boolean isListedAsNewer(Command command) {
        return NEWER_COMMANDS.names().stream().anyMatch(name -> (asOnThePage(command) + " ").startsWith(name + " "));
    }

    /// Turns `client|kill` into `CLIENT KILL`.
    static String asOnThePage(Command command) {
        return command.fullName().replace('|', ' ').toUpperCase(Locale.ROOT);
    }

    /// Whether `command` has an option that came after the redis-server that is asked.
    static boolean hasGrown(Command command) {
        return command.history().stream().map(Map.Entry::getKey).anyMatch(Differences::isNewerThanOracle)
                || command.arguments().stream().anyMatch(Differences::hasGrown);
    }

    private static boolean hasGrown(Argument argument) {
        return argument.since().filter(Differences::isNewerThanOracle).isPresent()
                || argument.parts().stream().anyMatch(Differences::hasGrown);
    }

    /// Whether what came with `version` is unknown to the redis-server that is asked.
    static boolean isNewerThanOracle(String version) {
        return version.startsWith("7.4") || version.startsWith("8.") || version.startsWith("9.");
    }

    /// The difference of this id.
    ///
    /// @throws AssertionError when the list does not have it
    Difference named(String id) {
        return all.stream().filter(difference -> difference.id().equals(id)).findFirst()
                .orElseThrow(() -> new AssertionError("docs/manual/differences.md has no row `" + id + "`"));
    }

    /// The fields of the reply to `request` that may differ.
    List<String> fieldsIn(Request request) {
        return all.stream().map(difference -> difference.fieldIn(request)).flatMap(Optional::stream).toList();
    }
}
