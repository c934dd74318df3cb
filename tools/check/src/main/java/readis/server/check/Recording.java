package readis.server.check;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// The last snapshot that the program has sent to a replica, and the commands after it. The checker plays them back to a new
/// instance of the program. It need not understand them, so any encoding and any form of effect is accepted.
final class Recording {

    private static final int MAX_STREAM_BYTES = 16 << 20;
    private static final int SHOWN_COMMANDS = 30;

    private final StringBuilder stream = new StringBuilder();
    private final List<String> firstCommands = new ArrayList<>();
    private String snapshot = "";

    void startWith(String newSnapshot) {
        snapshot = newSnapshot;
        stream.setLength(0);
        firstCommands.clear();
    }

    void add(Received command) {
        stream.append(command.bytes());
        if (stream.length() > MAX_STREAM_BYTES) {
            throw new StageFailure("The replica has received more than " + (MAX_STREAM_BYTES >> 20) + " MB of commands.");
        }
        if (firstCommands.size() < SHOWN_COMMANDS) {
            firstCommands.add(Resp.items(command.reply()).stream().map(Resp::text).map(Resp::showValue)
                    .collect(Collectors.joining(" ")));
        } else if (firstCommands.size() == SHOWN_COMMANDS) {
            firstCommands.add("(and more)");
        }
    }

    String snapshot() {
        return snapshot;
    }

    String stream() {
        return stream.toString();
    }

    void showIn(Transcript transcript) {
        transcript.add("(a snapshot of " + snapshot.length() + " bytes)");
        firstCommands.forEach(transcript::add);
    }
}
