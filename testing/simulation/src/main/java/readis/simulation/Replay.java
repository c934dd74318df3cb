package readis.simulation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Assertions about a scripted run, for tests. One that fails writes the run to `replay-NAME.html`: in `target` if the
/// working directory has that folder, as under Maven, and otherwise in the working directory, where the grader collects it.
///
/// A pattern matches a whole event, written as `node: text`, or `sender > node: text` for a message. `*` matches anything.
/// Heartbeats, commentary and the events before the script's first step are ignored. A message matches in upper or lower
/// case, because commands are case-insensitive.
public final class Replay {

    private final String name;
    private final Run run;
    private final List<Run.Event> events;

    private Replay(String name, Run run) {
        this.name = name;
        this.run = run;
        events = run.events().stream().dropWhile(event -> event.kind() != Run.Kind.STEP)
                .filter(event -> event.kind() != Run.Kind.HEARTBEAT && !event.kind().isCommentary()).toList();
    }

    /// Runs the script, and asserts that none of the simulator's own checks fails.
    public static Replay of(String name, String script) {
        Replay replay = new Replay(name, Simulation.run(Script.parse(script)));
        if (replay.run.violation().isPresent()) {
            throw replay.failure(replay.run.violation().get());
        }
        return replay;
    }

    /// Asserts that events match the patterns in this order, with any others between them.
    public Replay shows(String claim, String... patterns) {
        List<Run.Event> rest = events;
        String since = "";
        for (String pattern : patterns) {
            rest = rest.stream().dropWhile(matching(pattern).negate()).toList();
            if (rest.isEmpty()) {
                throw failure("expected: %s\nbut no event%s matches \"%s\"".formatted(claim, since, pattern));
            }
            since = " after " + rest.getFirst().time() / 1000.0 + " s";
            rest = rest.subList(1, rest.size());
        }
        return this;
    }

    /// Asserts that no event matches the pattern.
    public Replay neverShows(String claim, String pattern) {
        events.stream().filter(matching(pattern)).findFirst().ifPresent(event -> {
            throw failure("expected: %s\nbut at %s s: %s".formatted(claim, event.time() / 1000.0, line(event)));
        });
        return this;
    }

    /// The texts of the events that match the pattern.
    List<String> texts(String pattern) {
        return events.stream().filter(matching(pattern)).map(Run.Event::text).toList();
    }

    private static Predicate<Run.Event> matching(String pattern) {
        int flags = Pattern.DOTALL | (pattern.contains(" > ") ? Pattern.CASE_INSENSITIVE : 0);
        Pattern regex = Pattern.compile(
                Stream.of(pattern.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*")), flags);
        return event -> regex.matcher(line(event)).matches();
    }

    private static String line(Run.Event event) {
        return (event.from().isEmpty() ? "" : event.from() + " > ") + event.node() + ": " + event.text();
    }

    /// Writes the page with `cause` as its verdict, and returns the error to throw.
    public AssertionError failure(String cause) {
        Path page = Path.of(Files.isDirectory(Path.of("target")) ? "target" : "", "replay-" + name + ".html");
        try {
            Files.writeString(page, Viewer.page(run, cause));
        } catch (IOException failed) {
            throw new UncheckedIOException(cause, failed);
        }
        return new AssertionError(cause + "\nsee " + page);
    }
}
