package readis.namespaces;

import static readis.storage.KeyModel.require;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import readis.namespaces.NamespaceHarness.User;
import readis.protocol.Reply;
import readis.protocol.command.CommandException;

/// The namespaces are a map from each name to a database and its limits. Keys belong to the database, so they can outlive
/// its name. A user can do by name only what it may do with SELECT, SCAN and FLUSHDB.
///
/// The model predicts the replies to one client that stays below the limits. It omits the advice at the end of an error,
/// and NSINFO's `expires` and `memory`, which [NamespaceProperties] checks.
final class NamespaceModel {

    private final Map<String, Integer> databases = new TreeMap<>();
    private final Map<String, Map<String, Long>> limits = new HashMap<>();
    private final Map<Integer, Set<String>> keys = new HashMap<>();
    private int selected;

    Reply execute(User user, String line) {
        List<String> words = List.of(line.split(" "));
        try {
            return words.getFirst().equals("NAMESPACES") ? bulks(List.copyOf(databases.keySet()))
                    : run(user, words.getFirst(), words.get(1), words.subList(2, words.size()));
        } catch (CommandException refused) {
            return refused.error();
        }
    }

    private Reply run(User user, String command, String name, List<String> options) {
        require(command.matches("SET|NSCREATE") || databases.containsKey(name), "ERR no such namespace: '" + name + "'");
        switch (command) {
            case "SET" -> keysIn(selected).add(name);
            case "NSLIMIT" -> limits.get(name).putAll(parse(options));
            case "NSDEL" -> delete(user, name, String.join(" ", options));
            case "NSCREATE" -> create(name, options);
            case "NSUSE" -> selected = reach(user, name, "nsuse");
            default -> { }
        }
        return switch (command) {
            case "NSCREATE", "NSUSE" -> Reply.integer(databases.get(name));
            case "NSKEYS" -> Reply.array(Reply.bulk("0"), bulks(keysIn(reach(user, name, "scan")).stream()
                    .filter(key -> key.matches(user.keys()) && (options.isEmpty() || options.contains(key))).toList()));
            case "NSINFO" -> new Reply.Map(List.of(Reply.entry("db", Reply.integer(databases.get(name))),
                    Reply.entry("keys", Reply.integer(keysIn(databases.get(name)).size())),
                    limit(name, "maxkeys"), limit(name, "maxmemory"), limit(name, "ttl")));
            default -> Reply.OK;
        };
    }

    /// Without DB, a namespace gets the first empty, unnamed database after 0.
    private void create(String name, List<String> options) {
        require(Character.isLetter(name.charAt(0)), "ERR a namespace name must be a letter");
        require(!databases.containsKey(name), exists(name));
        boolean isNumbered = options.indexOf("DB") == 0;
        Map<String, Long> given = parse(options.subList(isNumbered ? 2 : 0, options.size()));
        int database = isNumbered ? Integer.parseInt(options.get(1)) : IntStream.range(1, 16)
                .filter(free -> keysIn(free).isEmpty() && !databases.containsValue(free)).findFirst().orElseThrow();
        require(database < 16, "ERR DB index is out of range");
        databases.forEach((other, taken) -> require(taken != database, exists(other)));
        databases.put(name, database);
        limits.put(name, given);
    }

    private void delete(User user, String name, String option) {
        require(option.matches("|FLUSH|KEEP"), "ERR syntax error");
        Set<String> left = keysIn(databases.get(name));
        require(left.isEmpty() || !option.isEmpty(),
                "ERR the namespace '%s' has keys, %s in total".formatted(name, left.size()));
        if (option.equals("FLUSH") && !left.isEmpty()) {
            require(left.stream().allMatch(key -> key.matches(user.keys())), "NOPERM No permissions to access a key");
            keys.remove(reach(user, name, "flushdb"));
        }
        databases.remove(name);
    }

    /// The database of `name`, if the user may select it or is there already, and may run `command`.
    private int reach(User user, String name, String command) {
        require(databases.get(name) == selected || !user.deniedCommand().equals("select"), "NOPERM");
        require(!user.deniedCommand().equals(command), "NOPERM");
        return databases.get(name);
    }

    private static Map<String, Long> parse(List<String> options) {
        require(options.size() % 2 == 0, "ERR syntax error");
        Map<String, Long> given = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (int i = 0; i < options.size(); i += 2) {
            require(options.get(i).matches("MAXKEYS|MAXMEMORY|TTL"), "ERR syntax error");
            require(!options.get(i + 1).startsWith("-"), "ERR value is out of range");
            given.put(options.get(i), Long.parseLong(options.get(i + 1).replace("m", "000000")));
        }
        return given;
    }

    private Reply.Entry limit(String name, String limit) {
        return Reply.entry(limit, Reply.integer(limits.get(name).getOrDefault(limit, 0L)));
    }

    private String exists(String name) {
        return "ERR the namespace '%s' exists already, as database %s".formatted(name, databases.get(name));
    }

    private Set<String> keysIn(int database) {
        return keys.computeIfAbsent(database, _ -> new TreeSet<>());
    }

    private static Reply bulks(List<String> words) {
        return new Reply.Array(words.stream().<Reply>map(Reply::bulk).toList());
    }
}
