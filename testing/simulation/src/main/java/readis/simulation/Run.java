package readis.simulation;

import com.google.gson.Gson;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The outcome of a script.
///
/// @param violation the first failed check, as `check: details`
public record Run(Script script, List<Event> events, Optional<String> violation, long millis) {

    public enum Kind { STEP, REPLY, LOG, STATE, MESSAGE, HEARTBEAT, FAILOVER, LOST, ABANDONED, VIOLATION }

    /// Something that happened on `node` at virtual millisecond `time`. Only a message has a sender, `from`.
    public record Event(long time, Kind kind, String node, String from, String text) {
    }

    public long count(Kind kind) {
        return events.stream().filter(event -> event.kind() == kind).count();
    }

    /// The name of the failed check.
    public Optional<String> check() {
        return violation.map(text -> text.substring(0, text.indexOf(':')));
    }

    public String jsonLines() {
        return events.stream().map(new Gson()::toJson).collect(Collectors.joining("\n", "", "\n"));
    }

    /// A self-contained page. Gson escapes `<`, so no text can end the element that holds the data.
    public String html() throws IOException {
        List<String> nodes = Stream.concat(script.first().stream(), script.second().stream()).toList();
        try (InputStream page = Run.class.getResourceAsStream("viewer.html")) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8).replace("RUN_DATA",
                    new Gson().toJson(List.of(nodes, script.text(), violation.orElse("No violation."), events)));
        }
    }
}
