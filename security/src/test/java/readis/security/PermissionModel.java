package readis.security;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import readis.protocol.Request;

/// The reference model: it keeps the rules as text, and interprets them again for each request.
final class PermissionModel {

    /// Rules that can follow each other in any order.
    static final List<String> RULES = List.of("+get", "-get", "+set", "-set", "+copy", "+@read", "-@read", "+@write",
            "-@write", "+@string", "-@string", "+@all", "-@all", "+config|get", "-config|set", "+config", "-config",
            "+@admin", "+select|0", "+select", "-select", "+publish", "+@pubsub", "~a", "%R~a", "%W~a", "~b", "%R~?", "%W~?",
            "resetkeys", "&n", "&m*", "resetchannels", "(+@all %R~a)", "(+get ~b)", "(+copy ~a %W~b)", "(&n +@pubsub)",
            "clearselectors", "+select|1", "(+@write %R~*)", "(+select ~* &* +subscribe)");

    /// A request, and what it needs.
    ///
    /// @param names all rules that are about its command, without their sign
    /// @param keys the name of each key, and `r`, `w` or both
    /// @param channels by name
    record Ask(String line, Set<String> names, Map<String, String> keys, List<String> channels) {

        Request request() {
            return Request.of(line.split(" "));
        }

        @Override
        public String toString() {
            return line;
        }
    }

    static final List<Ask> ASKS = List.of(
            new Ask("get a", Set.of("get", "@read", "@string"), Map.of("a", "r"), List.of()),
            new Ask("get b", Set.of("get", "@read", "@string"), Map.of("b", "r"), List.of()),
            new Ask("set a 1", Set.of("set", "@write", "@string"), Map.of("a", "w"), List.of()),
            new Ask("set a 1 GET", Set.of("set", "@write", "@string"), Map.of("a", "rw"), List.of()),
            new Ask("copy a b", Set.of("copy", "@write"), Map.of("a", "r", "b", "w"), List.of()),
            new Ask("config get x", Set.of("config", "config|get", "@admin"), Map.of(), List.of()),
            new Ask("config set x y", Set.of("config", "config|set", "@admin"), Map.of(), List.of()),
            new Ask("select 0", Set.of("select", "select|0"), Map.of(), List.of()),
            new Ask("select 1", Set.of("select", "select|1"), Map.of(), List.of()),
            new Ask("select 2", Set.of("select"), Map.of(), List.of()),
            new Ask("del a b", Set.of("@write"), Map.of("a", "w", "b", "w"), List.of()),
            new Ask("lpush a x", Set.of("@write"), Map.of("a", "w"), List.of()),
            new Ask("exists a", Set.of("@read"), Map.of("a", ""), List.of()),
            new Ask("spublish n x", Set.of("@pubsub"), Map.of(), List.of("n")),
            new Ask("ssubscribe n m1", Set.of("@pubsub"), Map.of(), List.of("n", "m1")),
            new Ask("publish n x", Set.of("publish", "@pubsub"), Map.of(), List.of("n")),
            new Ask("subscribe n m1", Set.of("subscribe", "@pubsub"), Map.of(), List.of("n", "m1")),
            new Ask("psubscribe m*", Set.of("psubscribe", "@pubsub"), Map.of(), List.of("m*")),
            new Ask("psubscribe m1", Set.of("psubscribe", "@pubsub"), Map.of(), List.of("m1 as a pattern")));

    private final List<List<String>> selectors = new ArrayList<>(List.of(new ArrayList<>()));

    PermissionModel(List<String> rules) {
        for (String rule : rules) {
            if (rule.startsWith("(")) {
                selectors.add(List.of(rule.substring(1, rule.length() - 1).split(" ")));
            } else if (rule.equals("clearselectors")) {
                selectors.subList(1, selectors.size()).clear();
            } else {
                selectors.getFirst().add(rule);
            }
        }
    }

    boolean allows(Ask ask) {
        return selectors.stream().anyMatch(rules -> selectorAllows(rules, ask));
    }

    /// Whether the request would be allowed if it also needed `access` to `key`.
    boolean allows(Ask ask, String key, String access) {
        return selectors.stream().anyMatch(rules -> selectorAllows(rules, ask) && key(rules, key, access));
    }

    private static boolean selectorAllows(List<String> rules, Ask ask) {
        return command(rules, ask.names())
                && ask.keys().entrySet().stream().allMatch(key -> key(rules, key.getKey(), key.getValue()))
                && ask.channels().stream().allMatch(channel -> channel(rules, channel));
    }

    /// The last rule about the command counts; one about a first argument only adds.
    private static boolean command(List<String> rules, Set<String> names) {
        boolean allowed = false;
        for (String rule : rules) {
            if ("+-".indexOf(rule.charAt(0)) >= 0 && (rule.endsWith("@all") || names.contains(rule.substring(1)))) {
                allowed = rule.startsWith("+");
            }
        }
        return allowed;
    }

    /// Access granted to the same pattern accumulates. Two different patterns do not combine.
    private static boolean key(List<String> rules, String key, String access) {
        Map<String, String> patterns = new HashMap<>();
        for (String rule : rules) {
            int tilde = rule.indexOf('~');
            if (rule.equals("resetkeys")) {
                patterns.clear();
            } else if (tilde >= 0) {
                String added = tilde == 0 ? "rw" : rule.substring(1, tilde).toLowerCase(Locale.ROOT);
                patterns.merge(rule.substring(tilde + 1), added, String::concat);
            }
        }
        List<String> matching = List.of("*", "?".repeat(key.length()), key);
        return patterns.entrySet().stream().anyMatch(pattern -> matching.contains(pattern.getKey())
                && access.chars().allMatch(letter -> pattern.getValue().indexOf(letter) >= 0));
    }

    private static boolean channel(List<String> rules, String channel) {
        List<String> patterns = rules.subList(rules.lastIndexOf("resetchannels") + 1, rules.size());
        return patterns.contains("&*") || patterns.contains("&" + channel)
                || patterns.contains("&m*") && channel.equals("m1");
    }
}
