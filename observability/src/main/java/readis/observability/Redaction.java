package readis.observability;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.protocol.command.Command;

/// Hides credentials in the slow log and MONITOR (law OBS-4; Redis: `redactClientCommandArgument`).
final class Redaction {

    private static final Bytes REDACTED = Bytes.of("(redacted)");
    private static final Set<String> SECRET_SETTINGS = Set.of("requirepass", "masterauth", "masteruser",
            "primaryauth", "primaryuser", "admin-token", "tls-key-file-pass", "tls-client-key-file-pass");
    private static final int FIRST_HELLO_OPTION = 2;
    private static final int FIRST_MIGRATE_OPTION = 6;

    private Redaction() {
    }

    /// The request's arguments, with each credential replaced by `(redacted)`.
    static List<Bytes> of(Command command, Request request) {
        return switch (command.fullName()) {
            case "auth" -> hidden(request, 1, request.size());
            case "acl|setuser", "acl|deluser" -> hidden(request, 2, request.size());
            case "config|set" -> settings(request);
            case "hello" -> credentials(request, FIRST_HELLO_OPTION, Map.of("auth", 2));
            case "migrate" -> credentials(request, FIRST_MIGRATE_OPTION, Map.of("auth", 1, "auth2", 2));
            default -> request.words();
        };
    }

    private static List<Bytes> hidden(Request request, int from, int to) {
        List<Bytes> words = new ArrayList<>(request.words());
        for (int i = from; i < to; i++) {
            words.set(i, REDACTED);
        }
        return words;
    }

    private static List<Bytes> settings(Request request) {
        List<Bytes> words = new ArrayList<>(request.words());
        for (int i = 2; i + 1 < words.size(); i += 2) {
            if (SECRET_SETTINGS.contains(words.get(i).toLowerCase().toString())) {
                words.set(i + 1, REDACTED);
            }
        }
        return words;
    }

    /// Walks the options as the command does, because one can be repeated, and a client name or a key can be `auth`.
    ///
    /// @param secrets the number of secret arguments of each option that has any
    private static List<Bytes> credentials(Request request, int firstOption, Map<String, Integer> secrets) {
        List<Bytes> words = new ArrayList<>(request.words());
        int position = firstOption;
        while (position < words.size() && !words.get(position).equalsIgnoreCase("keys")) {
            String option = words.get(position++).toLowerCase().toLatin1();
            int end = Math.min(words.size(), position + secrets.getOrDefault(option, 0));
            Collections.fill(words.subList(position, end), REDACTED);
            position = option.equals("setname") ? end + 1 : end;
        }
        return words;
    }
}
