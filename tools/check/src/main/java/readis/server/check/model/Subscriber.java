package readis.server.check.model;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The channels and patterns of client 3, the only one that subscribes.
final class Subscriber {

    static final String DISCONNECTS = "-- client 3 disconnects --";
    private static final int CLIENT = 3;

    private final Set<String> channels = new TreeSet<>();
    private final Set<String> patterns = new TreeSet<>();
    private final Script script;

    Subscriber(Script script) {
        this.script = script;
    }

    boolean handles(Request request) {
        return request.name().matches("P?(UN)?SUBSCRIBE|PUBLISH") || (request.client() == CLIENT && count() > 0);
    }

    void run(Request request) {
        switch (request.name()) {
            case "PUBLISH" -> publish(request);
            case "SUBSCRIBE", "UNSUBSCRIBE" -> change(channels, request);
            case "PSUBSCRIBE", "PUNSUBSCRIBE" -> change(patterns, request);
            default -> script.request(request, Script.ANY_ERROR);
        }
    }

    private void change(Set<String> names, Request request) {
        if (request.name().contains("UN")) {
            names.remove(request.word(1));
        } else {
            names.add(request.word(1));
        }
        script.request(request, Script.array(List.of(Script.bulk(request.name().toLowerCase(Locale.ROOT)),
                Script.bulk(request.word(1)), Script.integer(count()))));
    }

    /// Left out if several patterns match, because their messages may come in any order.
    private void publish(Request request) {
        String channel = request.word(1);
        List<String> matching = patterns.stream().filter(pattern -> Keys.matches(pattern, channel)).toList();
        if (matching.size() > 1) {
            return;
        }
        script.request(request, Script.integer(matching.size() + (channels.contains(channel) ? 1 : 0)));
        if (channels.contains(channel)) {
            receive("message", channel, request.word(2));
        }
        matching.forEach(pattern -> receive("pmessage", pattern, channel, request.word(2)));
    }

    private void receive(String... message) {
        script.add("-- client 3 receives --", Script.array(Stream.of(message).map(Script::bulk).toList()));
    }

    /// Waits until the server has dropped each subscription.
    void disconnect() {
        script.add(DISCONNECTS);
        Stream.concat(channels.stream(), patterns.stream()).map(name -> name.replaceAll("[*?]", "x"))
                .forEach(channel -> script.poll("PUBLISH " + channel + " hello", Script.integer(0)));
        reset();
    }

    void reset() {
        channels.clear();
        patterns.clear();
    }

    private int count() {
        return channels.size() + patterns.size();
    }
}
