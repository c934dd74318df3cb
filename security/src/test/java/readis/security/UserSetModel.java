package readis.security;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The users are a map from each name to its rules. A new rule removes the earlier ones that it supersedes.
///
/// The model predicts the replies of ACL SETUSER, DELUSER, USERS, LIST and GETUSER, in the form of `ReplyText`, for a few
/// rules of each kind. [PermissionModel] says what the rules allow.
final class UserSetModel {

    private static final List<String> NEW_USER = List.of("off", "-@all");
    private static final Map<String, String> SHA_256 = Map.of(
            ">p", "148de9c5a7a44d19e56cd9ae1a554bf67847afb0c58f6e12fa29ac7ddfca9940",
            ">q", "8e35c2cd3bf6641bdb0e2050b76932cbb2e6034a0ddacc1d9bea82a6ba57f7cf");

    final Map<String, List<String>> users = new TreeMap<>(Map.of("default", List.of("on", "nopass", "~*", "&*", "+@all")));

    /// Applies all rules or none.
    String setUser(String name, List<String> changes) {
        List<String> rules = new ArrayList<>(users.getOrDefault(name, NEW_USER));
        for (String change : changes) {
            String rule = change.toLowerCase(Locale.ROOT);
            if (rule.startsWith("<") && !rules.contains(rule.replace('<', '>'))) {
                return "ERR Error in ACL SETUSER modifier '" + change
                        + "': The password you are trying to remove from the user does not exist";
            }
            rules.removeIf(earlier -> earlier.matches(supersededBy(rule)));
            if (rule.equals("reset")) {
                rules.addAll(NEW_USER);
            } else if (rule.startsWith("(") || !rules.contains(rule)) {
                rules.add(rule);
            }
        }
        users.put(name, rules);
        return "OK";
    }

    private static String supersededBy(String rule) {
        return switch (rule) {
            case "reset" -> ".*";
            case "on", "off" -> "on|off";
            case "nopass", "resetpass" -> "nopass|>.*";
            case ">p", ">q" -> "nopass";
            case "<p" -> ">p";
            case "resetkeys" -> "~.*";
            case "resetchannels" -> "&.*";
            case "+@all", "-@all" -> "[+-].*";
            case "+get", "-get" -> "[+-]get";
            case "clearselectors" -> "[(].*";
            default -> "";
        };
    }

    String deleteUsers(List<String> names) {
        if (names.contains("default")) {
            return "ERR The 'default' user cannot be removed";
        }
        int before = users.size();
        names.forEach(users::remove);
        return String.valueOf(before - users.size());
    }

    String list() {
        return users.keySet().stream().map(name -> String.join(" ", "user", name, flags(name),
                rules(name, ">.*", "#%s"), rules(name, "~.*", "%s"), users.get(name).contains("&*") ? "" : "resetchannels",
                rules(name, "&.*", "%s"), rules(name, "[+-].*", "%s"), rules(name, "[(].*", "(~b resetchannels -@all)")))
                .collect(Collectors.joining(" ", "[", "]")).replaceAll(" +", " ").replace(" ]", "]");
    }

    /// The only selector is `(~b)`.
    String getUser(String name) {
        return !users.containsKey(name) ? "Null[]"
                : "{flags=[%s] passwords=[%s] commands=%s keys=%s channels=%s selectors=[%s]}".formatted(flags(name),
                        rules(name, ">.*", "%s"), rules(name, "[+-].*", "%s"), rules(name, "~.*", "%s"),
                        rules(name, "&.*", "%s"), rules(name, "[(].*", "{commands=-@all keys=~b channels=}"));
    }

    private String flags(String name) {
        return rules(name, "on|off", "%s") + rules(name, "nopass", " %s") + " sanitize-payload";
    }

    /// The user's rules of one kind, each in the given format. A password is shown only as its hash.
    private String rules(String name, String kind, String format) {
        return users.get(name).stream().filter(rule -> rule.matches(kind))
                .map(rule -> format.replace("%s", SHA_256.getOrDefault(rule, rule))).collect(Collectors.joining(" "));
    }
}
