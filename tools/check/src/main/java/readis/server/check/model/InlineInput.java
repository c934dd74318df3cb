package readis.server.check.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The inline commands that clients send in pieces.
final class InlineInput {

    private final Map<Integer, String> unfinishedLines = new HashMap<>();

    /// Returns the requests that these bytes complete.
    List<Request> feed(int client, String bytes) {
        String input = unfinishedLines.getOrDefault(client, "") + bytes;
        int end = input.lastIndexOf('\n') + 1;
        unfinishedLines.put(client, input.substring(end));
        return input.substring(0, end).lines()
                .map(line -> new Request(client, Stream.of(line.split(" ")).filter(word -> !word.isEmpty()).toList()))
                .filter(request -> !request.words().isEmpty()).toList();
    }

    boolean isInsideLine(int client) {
        return !unfinishedLines.getOrDefault(client, "").isEmpty();
    }

    void forget(int client) {
        unfinishedLines.remove(client);
    }
}
