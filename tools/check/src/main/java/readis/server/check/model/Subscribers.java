package readis.server.check.model;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The channels and patterns of all clients. Client 1 must not subscribe, because it waits for disconnects.
final class Subscribers {

    /// The channel on which client 1 sees that a subscriber is gone.
    private static final String PROBE = "disconnected";

    private record Names(Set<String> channels, Set<String> patterns) {

        int count() {
            return channels.size() + patterns.size();
        }

        List<String> patternsFor(String channel) {
            return patterns.stream().filter(pattern -> Glob.matches(pattern, channel)).toList();
        }
    }

    private final Map<Integer, Names> clients = new TreeMap<>();
    private final Script script;

    Subscribers(Script script) {
        this.script = script;
    }

    boolean handles(Request request) {
        return request.name().matches("P?(UN)?SUBSCRIBE|PUBLISH") || namesOf(request.client()).count() > 0;
    }

    void run(Request request) {
        Names names = namesOf(request.client());
        if (request.name().matches("P?(UN)?SUBSCRIBE")) {
            change(names, request);
        } else if (names.count() == 0) {
            publish(request);
        } else if (request.name().equals("PING")) {
            script.request(request, bulks("pong", String.join("", request.arguments())));
        } else {
            script.request(request, Script.ANY_ERROR);
        }
    }

    private void change(Names names, Request request) {
        Set<String> changed = request.name().startsWith("P") ? names.patterns() : names.channels();
        for (int i = 1; i < request.words().size(); i++) {
            if (request.name().contains("UN")) {
                changed.remove(request.word(i));
            } else {
                changed.add(request.word(i));
            }
            List<String> confirmation = Script.array(List.of(Script.bulk(request.name().toLowerCase(Locale.ROOT)),
                    Script.bulk(request.word(i)), Script.integer(names.count())));
            if (i == 1) {
                script.request(request, confirmation);
            } else {
                script.receive(request.client(), confirmation);
            }
        }
    }

    private void publish(Request request) {
        String channel = request.word(1);
        script.request(request, Script.integer(clients.values().stream()
                .mapToInt(names -> names.patternsFor(channel).size() + (names.channels().contains(channel) ? 1 : 0)).sum()));
        clients.forEach((client, names) -> {
            if (names.channels().contains(channel)) {
                script.receive(client, bulks("message", channel, request.word(2)));
            }
            script.receiveInAnyOrder(client, names.patternsFor(channel).stream()
                    .map(pattern -> bulks("pmessage", pattern, channel, request.word(2))).toList());
        });
    }

    /// Waits until the server has noticed. For that, the leaving client becomes the only receiver on one channel.
    void disconnect(int client) {
        Names leaving = namesOf(client);
        if (leaving.count() > 0) {
            clients.forEach((other, names) -> names.patternsFor(PROBE).stream().filter(_ -> other != client)
                    .forEach(pattern -> change(names, new Request(other, List.of("PUNSUBSCRIBE", pattern)))));
            change(leaving, new Request(client, List.of(leaving.patterns().isEmpty() ? "SUBSCRIBE" : "PSUBSCRIBE", PROBE)));
        }
        script.add("-- client " + client + " disconnects --");
        if (clients.remove(client).count() > 0) {
            script.poll("PUBLISH " + PROBE + " hello", Script.integer(0));
        }
    }

    void forgetAll() {
        clients.clear();
    }

    private Names namesOf(int client) {
        return clients.computeIfAbsent(client, _ -> new Names(new TreeSet<>(), new TreeSet<>()));
    }

    private static List<String> bulks(String... texts) {
        return Script.array(Stream.of(texts).map(Script::bulk).toList());
    }
}
