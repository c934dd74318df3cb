package readis.simulation;

import com.google.gson.Gson;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The outcome of a script.
///
/// @param violation the first failed check, as `check: details`
public record Run(Script script, List<Event> events, Optional<String> violation, long millis, AppendCounts appends) {

    public enum Kind {
        STEP, REPLY, LOG, STATE, MESSAGE, HEARTBEAT, FAILOVER, LOST, STALE, VIOLATION, UNDELIVERED, VALUES, EXPLANATION,
        IN_FLIGHT;

        /// Whether events of this kind are added after the run, for its reader.
        boolean isCommentary() {
            return this == UNDELIVERED || this == IN_FLIGHT || this == VALUES || this == EXPLANATION;
        }
    }

    /// Something that happened on `node` at virtual millisecond `time`. Only a message has a sender, `from`.
    ///
    /// @param sent when a message that arrives at `time` was written; equal to `time` for all other events
    public record Event(long time, Kind kind, String node, String from, String text, long sent) {

        public Event(long time, Kind kind, String node, String from, String text) {
            this(time, kind, node, from, text, time);
        }

        Event sentAt(long millis) {
            return new Event(time, kind, node, from, text, millis);
        }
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

    /// The run as a self-contained page.
    public String html() throws IOException {
        return Viewer.page(this);
    }
}
