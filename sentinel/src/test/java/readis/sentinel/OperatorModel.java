package readis.sentinel;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What an operator configures on a sentinel: a map from each master to its options, and one of global settings.
///
/// The model predicts the replies and events of SENTINEL's subcommands, in the form of [ScriptedSentinel#describe].
/// Only scripts that end in `.sh` exist, and only one host name resolves: `b.test`, to the address `b`.
final class OperatorModel {

    private static final List<String> SETTINGS = List.of("resolve-hostnames", "announce-hostnames", "announce-ip",
            "announce-port", "sentinel-user", "sentinel-pass", "loglevel");
    private static final String NO_MASTER = "ERR No such master with that name";

    /// An option or a setting that is missing is empty.
    final Map<String, Map<String, String>> masters = new LinkedHashMap<>();
    final Map<String, String> settings = new HashMap<>(Map.of("resolve-hostnames", "no", "announce-hostnames", "no",
            "announce-port", "0", "loglevel", "notice"));
    final List<String> events = new ArrayList<>();
    /// A change that cannot be saved still applies, but the reply is an error.
    boolean isDiskFull;

    /// @param words those after SENTINEL
    String run(List<String> words) {
        events.clear();
        String name = words.size() > 1 ? words.get(1) : "";
        List<String> rest = words.stream().skip(2).toList();
        return switch (lower(words.getFirst())) {
            case "monitor" -> monitor(name, rest.get(0), rest.get(1), rest.get(2));
            case "remove" -> masters.containsKey(name) ? remove(name) : NO_MASTER;
            case "reset" -> reset(matching(name, masters.keySet().stream()));
            case "set" -> masters.containsKey(name) ? set(name, rest) : NO_MASTER;
            case "config" -> lower(name).equals("set") ? configSet(rest) : configGet(rest);
            case "flushconfig" -> save();
            case "master" -> masters.containsKey(name) ? describe(name) : NO_MASTER;
            case "masters" -> masters.keySet().stream().map(this::describe).collect(Collectors.joining(" "));
            default -> throw new IllegalArgumentException(words.toString());
        };
    }

    private String monitor(String name, String host, String port, String quorum) {
        if (!quorum.matches("-?[0-9]+")) {
            return "ERR Invalid quorum";
        } else if (!port.matches("-?[0-9]+")) {
            return "ERR Invalid port";
        } else if (Long.parseLong(quorum) < 1) {
            return "ERR Quorum must be 1 or greater.";
        } else if (host.endsWith(".test") && !(host.equals("b.test") && isOn("resolve-hostnames"))) {
            return "ERR Invalid IP address or hostname specified";
        } else if (!isPort(port)) {
            return "ERR Invalid port number.";
        } else if (masters.containsKey(name)) {
            return "ERR Duplicate master name.";
        }
        masters.put(name, new HashMap<>(Map.of("host", host, "port", port, "quorum", quorum, "parallel-syncs", "1",
                "down-after-milliseconds", "30000", "failover-timeout", "180000", "replicas", "0", "peers", "0")));
        publish("+monitor", name, " quorum " + quorum);
        return save();
    }

    private String remove(String name) {
        publish("-monitor", name, "");
        masters.remove(name);
        return save();
    }

    /// RESET forgets what was discovered, and keeps the options.
    private String reset(List<String> names) {
        for (String name : names) {
            masters.get(name).putAll(Map.of("replicas", "0", "peers", "0"));
            publish("+reset-master", name, "");
        }
        return String.valueOf(names.size());
    }

    /// SET is not atomic: the options before an invalid one stay changed.
    private String set(String name, List<String> words) {
        if (words.isEmpty()) {
            return save();
        }
        String option = lower(words.getFirst());
        int length = option.equals("rename-command") ? 3 : 2;
        String valid = switch (option) {
            case "quorum", "parallel-syncs", "down-after-milliseconds", "failover-timeout" -> "[1-9][0-9]*";
            case "master-reboot-down-after-period" -> "[0-9]+";
            case "notification-script", "client-reconfig-script" -> "|.*\\.sh";
            case "auth-user", "auth-pass" -> ".*";
            case "rename-command" -> ".+";
            default -> "";
        };
        if (valid.isEmpty() || words.size() < length) {
            return "ERR Unknown option or number of arguments for SENTINEL SET '" + words.getFirst() + "'";
        }
        String value = words.get(length - 1);
        if (!value.matches(valid)) {
            return switch (option) {
                case "notification-script" -> "ERR Notification script seems non existing or non executable";
                case "client-reconfig-script" -> "ERR Client reconfiguration script seems non existing or non executable";
                default -> "ERR Invalid argument '%s' for SENTINEL SET '%s'".formatted(value, words.getFirst());
            };
        }
        masters.get(name).put(lower(String.join(" ", words.subList(0, length - 1))), value);
        String shown = option.equals("auth-pass") ? "******" : String.join(" ", words.subList(1, length));
        publish("+set", name, " " + words.getFirst() + " " + shown);
        return set(name, words.subList(length, words.size()));
    }

    /// CONFIG SET is atomic.
    private String configSet(List<String> words) {
        Map<String, String> changes = new HashMap<>();
        for (int i = 0; i < words.size(); i += 2) {
            String setting = lower(words.get(i));
            if (!SETTINGS.contains(setting)) {
                return "ERR Invalid argument '" + words.get(i) + "' to SENTINEL CONFIG SET";
            } else if (changes.containsKey(setting)) {
                return "ERR Duplicate argument '" + words.get(i) + "' to SENTINEL CONFIG SET";
            } else if (i + 1 == words.size()) {
                return "ERR Missing argument '" + words.get(i) + "' value";
            }
            String value = setting.matches(".*hostnames|loglevel") ? lower(words.get(i + 1)) : words.get(i + 1);
            boolean isValid = switch (setting) {
                case "resolve-hostnames", "announce-hostnames" -> value.matches("yes|no");
                case "announce-port" -> isPort(value);
                case "loglevel" -> value.matches("debug|verbose|notice|warning|nothing");
                default -> true;
            };
            if (!isValid) {
                return "ERR Invalid value '%s' to SENTINEL CONFIG SET '%s'".formatted(words.get(i + 1), words.get(i));
            }
            changes.put(setting, value);
        }
        settings.putAll(changes);
        return save();
    }

    private String configGet(List<String> patterns) {
        return patterns.stream().flatMap(pattern -> matching(lower(pattern), SETTINGS.stream()).stream()).distinct()
                .map(setting -> setting + "=" + settings.getOrDefault(setting, "")).collect(Collectors.joining(" "));
    }

    /// The file has a master's host name only if names are both resolved and announced. Nothing else is lost.
    void restart() {
        if (!isOn("resolve-hostnames") || !isOn("announce-hostnames")) {
            masters.values().forEach(options -> options.put("host", options.get("host").replace(".test", "")));
        }
    }

    private String describe(String name) {
        Map<String, String> options = masters.get(name);
        return ("name=%s ip=%s port=%s runid= flags=master,disconnected down-after-milliseconds=%s role-reported=master "
                + "config-epoch=0 num-slaves=%s num-other-sentinels=%s").formatted(name, host(name), options.get("port"),
                        options.get("down-after-milliseconds"), options.get("replicas"), options.get("peers"))
                + Stream.of("quorum", "failover-timeout", "parallel-syncs", "notification-script", "client-reconfig-script")
                        .filter(option -> !options.getOrDefault(option, "").isEmpty())
                        .map(option -> " " + option + "=" + options.get(option)).collect(Collectors.joining());
    }

    private void publish(String type, String name, String details) {
        events.add("%s master %s %s %s%s".formatted(type, name, host(name), masters.get(name).get("port"), details));
    }

    private String host(String name) {
        String host = masters.get(name).get("host");
        return isOn("announce-hostnames") ? host : host.replace(".test", "");
    }

    private String save() {
        return isDiskFull ? "ERR Failed to save config file. Check server logs." : "OK";
    }

    private boolean isOn(String setting) {
        return settings.get(setting).equals("yes");
    }

    private static boolean isPort(String word) {
        return word.matches("[0-9]+") && Long.parseLong(word) <= 65_535;
    }

    private static List<String> matching(String glob, Stream<String> names) {
        return names.filter(name -> name.matches(glob.replace("*", ".*"))).toList();
    }

    static String lower(String word) {
        return word.toLowerCase(Locale.ROOT);
    }
}
