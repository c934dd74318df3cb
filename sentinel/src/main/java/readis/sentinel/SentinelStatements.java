package readis.sentinel;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import readis.protocol.RandomId;
import readis.protocol.SurrogateEscape;
import readis.protocol.command.Directive;
import readis.protocol.command.Spelling;
import readis.sentinel.Timings.Name;

/// Reads and writes the `sentinel` lines of the configuration file (Redis: `sentinelHandleConfiguration`,
/// `rewriteConfigSentinelOption`). Each row of the table defines both directions.
///
///     sentinel monitor mymaster 127.0.0.1 6379 2         written by the operator
///     sentinel down-after-milliseconds mymaster 5000
///     sentinel current-epoch 7                           added by the sentinel
///     sentinel known-replica mymaster 127.0.0.1 6380
///
/// Differs from Redis in: values are quoted where necessary, so that any name or password survives a restart.
final class SentinelStatements {

    private static final String PREFIX = "sentinel ";
    private static final int BEFORE_MONITOR = -1;
    private static final int MONITOR = 0;
    private static final int AFTER_MONITOR = 1;

    /// @param arity the number of words after the statement's name
    private record Statement(int rank, int arity, Consumer<List<String>> read, Supplier<List<Directive.Line>> write) {
    }

    private final SentinelState state;
    private final DurableState durable;
    private final Membership membership;
    private final Map<String, Statement> statements = new LinkedHashMap<>();

    SentinelStatements(SentinelState state, Membership membership) {
        this.state = state;
        this.membership = membership;
        durable = state.durable;
        defineSettings(state.settings);
        perMaster("monitor", MONITOR, 4, this::monitor,
                master -> List.of(hostAndPort(master.currentAddress()) + " " + master.quorum));
        defineMasterOptions();
        defineLearnedState();
    }

    private void defineSettings(SentinelSettings settings) {
        flag("deny-scripts-reconfig", "options", yes -> settings.deniesScripts = yes, () -> settings.deniesScripts);
        flag("resolve-hostnames", "option", yes -> settings.resolvesNames = yes, () -> settings.resolvesNames);
        flag("announce-hostnames", "option", yes -> settings.announcesNames = yes, () -> settings.announcesNames);
        global("announce-ip", word -> settings.announcedIp = word, () -> settings.announcedIp);
        global("announce-port", word -> settings.announcedPort = LenientNumbers.toInt(word),
                () -> unless(0, settings.announcedPort));
        global("sentinel-user", word -> settings.user = word, () -> settings.user);
        global("sentinel-pass", word -> settings.password = word, () -> settings.password);
    }

    private void defineMasterOptions() {
        option("down-after-milliseconds", (master, word) -> master.downAfter = positive(word),
                master -> unless(state.timings.get(Name.DEFAULT_DOWN_AFTER), master.downAfter));
        option("failover-timeout", (master, word) -> master.failover.timeout = positive(word),
                master -> unless(state.timings.get(Name.DEFAULT_FAILOVER_TIMEOUT), master.failover.timeout));
        option("parallel-syncs", (master, word) -> master.parallelSyncs = LenientNumbers.toInt(word),
                master -> unless(1, master.parallelSyncs));
        option("notification-script", (master, file) -> master.notificationScript = executable(file, "Notification"),
                master -> master.notificationScript);
        option("client-reconfig-script",
                (master, file) -> master.reconfigurationScript = executable(file, "Client reconfiguration"),
                master -> master.reconfigurationScript);
        option("auth-pass", (master, word) -> master.password = word, master -> master.password);
        option("auth-user", (master, word) -> master.user = word, master -> master.user);
        option("master-reboot-down-after-period", (master, word) -> master.rebootDownAfter = notNegative(word),
                master -> unless(0, master.rebootDownAfter));
        // Valkey's spelling is read, and a rewrite replaces it with Redis's.
        option("primary-reboot-down-after-period", (master, word) -> master.rebootDownAfter = notNegative(word), _ -> "");
        perMaster("rename-command", AFTER_MONITOR, 3, this::rename, master -> master.renamedCommands.entrySet().stream()
                .map(names -> quote(names.getKey()) + " " + quote(names.getValue())).toList());
    }

    private void defineLearnedState() {
        global("myid", this::setId, durable::id);
        option("config-epoch", (master, word) -> durable.setConfigEpoch(master, LenientNumbers.toLong(word)),
                master -> String.valueOf(master.durable.configEpoch()));
        option("leader-epoch",
                (master, word) -> durable.setVote(master, new Vote(Vote.NO_CANDIDATE, LenientNumbers.toLong(word))),
                master -> String.valueOf(master.durable.vote().epoch()));
        perMaster("known-replica", AFTER_MONITOR, 3, this::addReplica, this::replicas);
        // The older spelling is read, and a rewrite replaces it with the newer one.
        perMaster("known-slave", AFTER_MONITOR, 3, this::addReplica, _ -> List.of());
        perMaster("known-sentinel", AFTER_MONITOR, 4, this::addSentinel, master -> master.sentinels().stream()
                .map(peer -> hostAndPort(peer.address) + " " + quote(peer.name)).toList());
        global("current-epoch", word -> durable.raiseEpoch(LenientNumbers.toLong(word)),
                () -> String.valueOf(durable.currentEpoch()));
    }

    /// A yes-or-no setting. Its default is written only where the file already has a line for it.
    private void flag(String name, String noun, Consumer<Boolean> read, BooleanSupplier value) {
        boolean initial = value.getAsBoolean();
        statements.put(name, new Statement(BEFORE_MONITOR, 1, words -> {
            require(words.getFirst().matches("(?i)yes|no"), "Please specify yes or no for the " + name + " " + noun + ".");
            read.accept(words.getFirst().equalsIgnoreCase("yes"));
        }, () -> List.of(line(name, value.getAsBoolean() ? "yes" : "no", value.getAsBoolean() != initial))));
    }

    /// One value of the whole sentinel; not written when empty.
    private void global(String name, Consumer<String> read, Supplier<String> value) {
        statements.put(name, new Statement(BEFORE_MONITOR, 1, words -> read.accept(words.getFirst()),
                () -> value.get().isEmpty() ? List.of() : List.of(line(name, quote(value.get()), true))));
    }

    /// One value per master; not written when empty.
    private void option(String name, BiConsumer<MonitoredMaster, String> read, Function<MonitoredMaster, String> value) {
        perMaster(name, AFTER_MONITOR, 2, words -> read.accept(master(words), words.get(1)),
                value.andThen(text -> text.isEmpty() ? List.of() : List.of(quote(text))));
    }

    /// Any number of lines per master, each starting with the master's name.
    private void perMaster(String name, int rank, int arity, Consumer<List<String>> read,
            Function<MonitoredMaster, List<String>> values) {
        statements.put(name, new Statement(rank, arity, read, () -> {
            List<Directive.Line> lines = new ArrayList<>();
            for (MonitoredMaster master : durable.masters()) {
                for (String value : values.apply(master)) {
                    lines.add(line(name, quote(master.name) + " " + value, true));
                }
            }
            return lines;
        }));
    }

    /// Statements may appear in any order, and are applied by ascending rank.
    int rank(String name) {
        return named(name).map(Statement::rank).orElse(AFTER_MONITOR);
    }

    /// @param words the words after `sentinel`
    /// @throws IllegalArgumentException if the statement is invalid
    void apply(List<String> words) {
        List<String> arguments = words.subList(1, words.size());
        if (words.getFirst().equalsIgnoreCase("known-sentinel") && arguments.size() == 3) {
            return; // an obsolete form without an ID, which Redis ignores too
        }
        named(words.getFirst()).filter(statement -> statement.arity() == arguments.size())
                .orElseThrow(() -> new IllegalArgumentException("Unrecognized sentinel configuration statement."))
                .read().accept(arguments);
    }

    /// One directive per statement, through which a rewrite obtains the current lines.
    List<Directive<?>> directives() {
        return statements.entrySet().stream().<Directive<?>>map(entry -> Directive.text(PREFIX + entry.getKey(), "")
                .onlyInFiles().writtenAs(_ -> entry.getValue().write().get())).toList();
    }

    private Optional<Statement> named(String name) {
        return Optional.ofNullable(statements.get(name.toLowerCase(Locale.ROOT)));
    }

    private MonitoredMaster master(List<String> words) {
        return durable.master(words.getFirst())
                .orElseThrow(() -> new IllegalArgumentException("No such master with specified name."));
    }

    private ServerAddress address(List<String> words) {
        return state.requireAddress(words.get(1), LenientNumbers.toInt(words.get(2)));
    }

    private void monitor(List<String> words) {
        int quorum = LenientNumbers.toInt(words.get(3));
        require(quorum > 0, "Quorum must be 1 or greater.");
        membership.addMaster(words.getFirst(), address(words), quorum);
    }

    private void addReplica(List<String> words) {
        membership.addReplica(master(words), address(words));
    }

    /// An entry for this sentinel itself would count it twice.
    private void addSentinel(List<String> words) {
        if (!words.get(3).equals(durable.id())) {
            membership.addSentinel(master(words), words.get(3), address(words));
        }
    }

    private void rename(List<String> words) {
        require(master(words).renamedCommands.putIfAbsent(words.get(1), words.get(2)) == null,
                "Same command renamed multiple times with rename-command.");
    }

    private void setId(String word) {
        require(word.length() == RandomId.LENGTH, "Malformed Sentinel id in myid option.");
        durable.setId(word);
    }

    private static long positive(String word) {
        require(LenientNumbers.toLong(word) > 0, "negative or zero time parameter.");
        return LenientNumbers.toLong(word);
    }

    private static long notNegative(String word) {
        require(LenientNumbers.toLong(word) >= 0, "negative time parameter.");
        return LenientNumbers.toLong(word);
    }

    private String executable(String file, String kind) {
        require(state.environment.isExecutable(file), kind + " script seems non existing or non executable.");
        return file;
    }

    private static void require(boolean condition, String error) {
        if (!condition) {
            throw new IllegalArgumentException(error);
        }
    }

    /// Once a replica has been promoted, the old master takes its place in the list.
    private List<String> replicas(MonitoredMaster master) {
        return master.replicas().stream()
                .map(replica -> replica.address.isSame(master.currentAddress()) ? master.address : replica.address)
                .map(this::hostAndPort).toList();
    }

    /// Without `resolve-hostnames` the next start would reject a name, so the IP address is written if there is one.
    private String hostAndPort(ServerAddress address) {
        boolean needsIp = !state.settings.resolvesNames && address.isResolved();
        return quote(needsIp ? address.ip() : state.announced(address)) + " " + address.port();
    }

    private static Directive.Line line(String name, String arguments, boolean isNeeded) {
        return new Directive.Line(PREFIX + name + " " + arguments, isNeeded);
    }

    private static String unless(long byDefault, long value) {
        return value == byDefault ? "" : String.valueOf(value);
    }

    private static String quote(String word) {
        for (int i = 0; i < word.length(); i++) {
            char letter = word.charAt(i);
            if (letter <= ' ' || letter > '~' || letter == '"' || letter == '\'') {
                return Spelling.escaped(SurrogateEscape.encode(word));
            }
        }
        return word.isEmpty() ? "\"\"" : word;
    }
}
