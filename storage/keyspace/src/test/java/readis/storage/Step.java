package readis.storage;

import readis.protocol.Request;

/// One line of a [Conversation], written as it stands in a transcript.
public sealed interface Step {

    /// The client asks.
    record Ask(Request request) implements Step {
        @Override
        public String toString() {
            return String.join(" ", Latin1Words.of(request));
        }
    }

    /// The clock goes on.
    record Pass(long milliseconds) implements Step {
        @Override
        public String toString() {
            return "-- %s ms pass --".formatted(milliseconds);
        }
    }

    /// The step that `line` spells: [words][Latin1Words] without blanks inside, or `-- 15 ms pass --`.
    static Step of(String line) {
        String[] words = line.split(" ");
        return line.startsWith("--") ? new Pass(Long.parseLong(words[1])) : new Ask(Latin1Words.request(line));
    }
}
