package readis.sentinel;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import readis.protocol.Bytes;
import readis.protocol.Glob;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.SurrogateEscape;
import readis.protocol.command.Command;
import readis.protocol.command.Session;

/// SENTINEL CONFIG: reads and changes the [SentinelSettings]. [MasterOptions] handles the options of one master.
final class SentinelOptions {

    private static final Set<String> WORDS = Set.of("yes", "no");
    private static final Set<String> LEVELS = Set.of("debug", "verbose", "notice", "warning", "nothing");

    /// @param accepts validates a new value
    private record Option(Supplier<String> value, Predicate<String> accepts, Consumer<String> effect) {
    }

    private final SentinelNode node;
    private final SentinelState state;
    private final Map<String, Option> options = new LinkedHashMap<>();

    SentinelOptions(SentinelNode node) {
        this.node = node;
        state = node.state();
        SentinelSettings settings = state.settings;
        add("resolve-hostnames", () -> yesOrNo(settings.resolvesNames), SentinelOptions::isYesOrNo,
                word -> settings.resolvesNames = word.equalsIgnoreCase("yes"));
        add("announce-hostnames", () -> yesOrNo(settings.announcesNames), SentinelOptions::isYesOrNo,
                word -> settings.announcesNames = word.equalsIgnoreCase("yes"));
        add("announce-ip", () -> settings.announcedIp, _ -> true, word -> settings.announcedIp = word);
        add("announce-port", () -> String.valueOf(settings.announcedPort), SentinelOptions::isPort,
                word -> settings.announcedPort = Integer.parseInt(word));
        add("sentinel-user", () -> settings.user, _ -> true, word -> reauthenticate(() -> settings.user = word));
        add("sentinel-pass", () -> settings.password, _ -> true, word -> reauthenticate(() -> settings.password = word));
        add("loglevel", state.environment::logLevel, word -> LEVELS.contains(word.toLowerCase(Locale.ROOT)),
                word -> state.environment.setLogLevel(word.toLowerCase(Locale.ROOT)));
    }

    private void add(String name, Supplier<String> value, Predicate<String> accepts, Consumer<String> effect) {
        options.put(name, new Option(value, accepts, effect));
    }

    private static String yesOrNo(boolean value) {
        return value ? "yes" : "no";
    }

    private static boolean isYesOrNo(String word) {
        return WORDS.contains(word.toLowerCase(Locale.ROOT));
    }

    private static boolean isPort(String word) {
        return word.matches("[0-9]{1,5}") && ServerAddress.isPort(Integer.parseInt(word));
    }

    private void reauthenticate(Runnable change) {
        change.run();
        state.durable.masters().stream().flatMap(master -> master.sentinels().stream())
                .forEach(sentinel -> node.connector().disconnect(sentinel.link));
    }

    List<Command> rows() {
        return List.of(
                SentinelCommands.subcommand("config", "6.2.0", "Configures Redis Sentinel.",
                        "O(N) when N is the number of configuration parameters provided",
                        "<action=<set=SET <parameter value>...> | GET parameter...>").arity(-4)
                        .changed("7.2.0", "Added the ability to set and get multiple parameters in one call.")
                        .runs(this::configure),
                new MasterOptions(node).row());
    }

    private Reply configure(Session session, Request request) {
        Bytes action = request.word(2);
        if (action.equalsIgnoreCase("set") && request.size() >= 5) {
            return set(request);
        }
        if (action.equalsIgnoreCase("get")) {
            return get(request);
        }
        throw SentinelCommands.error("ERR Only SENTINEL CONFIG GET <param> [<param> <param> ...]/ SET <param> <value> "
                + "[<param> <value> ...] are supported.");
    }

    private Reply get(Request request) {
        Map<String, Reply.Entry> found = new LinkedHashMap<>();
        for (int i = 3; i < request.size(); i++) {
            Glob pattern = Glob.ignoringCase(request.word(i));
            options.forEach((name, option) -> {
                if (pattern.matches(Bytes.of(name))) {
                    found.putIfAbsent(name, Reply.entry(name, Reply.bulk(SurrogateEscape.encode(option.value().get()))));
                }
            });
        }
        return new Reply.Map(List.copyOf(found.values()));
    }

    /// Atomic: validates all values before it applies any.
    private Reply set(Request request) {
        Set<String> seen = new HashSet<>();
        List<Runnable> changes = new ArrayList<>();
        for (int i = 3; i < request.size(); i += 2) {
            String name = request.word(i).toString();
            Option option = options.get(name.toLowerCase(Locale.ROOT));
            if (option == null) {
                throw SentinelCommands.error("ERR Invalid argument '" + name + "' to SENTINEL CONFIG SET");
            }
            if (!seen.add(name.toLowerCase(Locale.ROOT))) {
                throw SentinelCommands.error("ERR Duplicate argument '" + name + "' to SENTINEL CONFIG SET");
            }
            if (i + 1 == request.size()) {
                throw SentinelCommands.error("ERR Missing argument '" + name + "' value");
            }
            String value = SurrogateEscape.decode(request.word(i + 1));
            if (!option.accepts().test(value)) {
                throw SentinelCommands.error("ERR Invalid value '" + value + "' to SENTINEL CONFIG SET '" + name + "'");
            }
            changes.add(() -> option.effect().accept(value));
        }
        changes.forEach(Runnable::run);
        return SentinelCommands.saved(state);
    }
}
