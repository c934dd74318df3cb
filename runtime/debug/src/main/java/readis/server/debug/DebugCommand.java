package readis.server.debug;

import static readis.protocol.command.CommandFlag.ADMIN;
import static readis.protocol.command.CommandFlag.LOADING;
import static readis.protocol.command.CommandFlag.NOSCRIPT;
import static readis.protocol.command.CommandFlag.STALE;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import readis.cluster.Cluster;
import readis.protocol.Bytes;
import readis.protocol.Glob;
import readis.protocol.Integers;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.RespVersion;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.Errors;
import readis.protocol.command.Gate;
import readis.protocol.command.HelpText;
import readis.protocol.command.Session;
import readis.protocol.command.Subsystem;
import readis.server.client.ProtectedAction;
import readis.server.process.Log;
import readis.server.process.TimeSource;
import readis.storage.Database;
import readis.storage.Keyspace;
import readis.storage.strings.StringValue;

/// DEBUG, for test suites only. Disabled unless the server was started with `enable-debug-command` (Redis: `debug.c`).
public final class DebugCommand implements Subsystem {

    private static final Log LOG = Log.of(DebugCommand.class);

    private static final int MATCHES = 100_000;
    private static final int LONGEST_TEXT = 32;

    private final List<DebugSubcommand> own = List.of(
            new DebugSubcommand("DIGEST", 2, 2, (_, _) -> digest(),
                    "Output a hex signature representing the current DB content."),
            new DebugSubcommand("DIGEST-VALUE <key> [<key> ...]", 2, Integer.MAX_VALUE, this::values,
                    "Output a hex signature of the values of all the specified keys."),
            new DebugSubcommand("ERROR <string>", 3, 3, (_, request) -> Reply.error(request.word(2).toLatin1()),
                    "Return a Redis protocol error with <string> as message. Useful for clients",
                    "unit tests to simulate Redis errors."),
            new DebugSubcommand("LOG <message>", 3, 3, (_, request) -> log(request.word(2)),
                    "Write <message> to the server log."),
            new DebugSubcommand("POPULATE <count> [<prefix>] [<size>]", 3, 5, this::populate,
                    "Create <count> string keys named key:<num>. If <prefix> is specified then",
                    "it is used instead of the 'key' prefix. These are not propagated to",
                    "replicas. Cluster slots are not respected so keys not belonging to the",
                    "current node can be created in cluster mode."),
            new DebugSubcommand("PROTOCOL <type>", 3, 3, this::protocol,
                    "Reply with a test value of the specified type. <type> can be: string,",
                    "integer, double, bignum, null, array, set, map, attrib, push, verbatim,",
                    "true, false."),
            new DebugSubcommand("REPLICATE <string>", 3, Integer.MAX_VALUE, (_, request) -> replicate(request),
                    "Replicates the provided string to replicas, allowing data divergence."),
            new DebugSubcommand("SLEEP <seconds>", 3, 3, (_, request) -> sleep(request.word(2)),
                    "Stop the server for <seconds>. Decimals allowed."),
            new DebugSubcommand("STRINGMATCH-TEST", 2, 2, (_, _) -> matchAtRandom(),
                    "Run a fuzz tester against the stringmatchlen() function."));
    private final SortedMap<String, DebugSubcommand> byName = new TreeMap<>();
    private final TimeSource clock;
    private final Keyspace keyspace;
    private final Consumer<Request> replicas;
    private final RandomGenerator random;
    private final ProtectedAction permission;

    /// @param permission decides which clients may use it
    /// @param replicas propagates a command to replicas only
    public DebugCommand(ProtectedAction permission, Keyspace keyspace, DebugSwitches switches, DebugFiles files,
            Consumer<Request> replicas, Cluster cluster, RandomGenerator random, TimeSource clock) {
        this.clock = clock;
        this.keyspace = keyspace;
        this.replicas = replicas;
        this.random = random;
        this.permission = permission;
        Stream.of(own, switches.subcommands(), new DebugStructures(keyspace, files::savedLength, System.out).subcommands(),
                files.subcommands(), new DebugCluster(cluster).subcommands()).flatMap(List::stream)
                .forEach(subcommand -> byName.put(subcommand.name(), subcommand));
    }

    @Override
    public List<Command> commands() {
        return List.of(Command.named("debug").group("server").since("1.0.0")
                .summary("A container for debugging commands.").complexity("Depends on subcommand.").arity(-2)
                .flags(ADMIN, NOSCRIPT, LOADING, STALE).system()
                .runs(this::debug));
    }

    /// The gate that restricts DEBUG. It precedes authentication, as in Redis.
    public Gate.Verdict check(Session session, Command command, Request request) {
        boolean passes = !command.fullName().equals("debug") || permission.isAllowed(session);
        return passes ? Gate.Verdict.PASS : new Gate.Verdict.Answer(permission.refusal("DEBUG"));
    }

    private Reply debug(Session session, Request request) {
        if (request.size() == 2 && request.word(1).equalsIgnoreCase("help")) {
            return HelpText.text("debug",
                    byName.values().stream().flatMap(DebugSubcommand::helpLines).toArray(String[]::new));
        }
        DebugSubcommand subcommand = byName.get(request.word(1).toLatin1().toUpperCase(Locale.ROOT));
        if (subcommand == null || request.size() < subcommand.min() || request.size() > subcommand.max()) {
            throw new CommandException(Errors.badSubcommandCall("debug", request));
        }
        return subcommand.handler().handle(session, request);
    }

    /// Deliberately blocks the whole server. A non-numeric argument means 0.
    private Reply sleep(Bytes seconds) {
        String text = seconds.toLatin1();
        double duration = text.matches("[0-9]+(\\.[0-9]*)?|\\.[0-9]+") ? Double.parseDouble(text) : 0;
        clock.sleep((long) (duration * TimeUnit.SECONDS.toNanos(1)));
        return Reply.OK;
    }

    private static Reply log(Bytes message) {
        LOG.warning("DEBUG LOG: {}", message);
        return Reply.OK;
    }

    /// Sends a push before the reply, to test that clients do not confuse the two.
    private Reply protocol(Session session, Request request) {
        if (!request.word(2).equalsIgnoreCase("push")) {
            return DebugProtocol.sample(request.word(2));
        }
        if (session.version() == RespVersion.RESP2) {
            throw new CommandException(Reply.error("ERR RESP2 is not supported by this command"));
        }
        permission.clients().find(session.id()).ifPresent(client -> client.connection().reply(DebugProtocol.PUSH));
        return DebugProtocol.AFTER_PUSH;
    }

    private Reply replicate(Request request) {
        replicas.accept(Request.of(request.words().subList(2, request.size())));
        return Reply.OK;
    }

    /// Fuzzes glob matching with random strings and patterns; it must neither fail nor hang.
    private Reply matchAtRandom() {
        for (int i = 0; i < MATCHES; i++) {
            Glob.of(letters()).matches(letters());
        }
        return Reply.simple("Apparently Redis did not crash: test passed");
    }

    private Bytes letters() {
        byte[] letters = new byte[random.nextInt(LONGEST_TEXT)];
        for (int i = 0; i < letters.length; i++) {
            letters[i] = (byte) random.nextInt(Byte.MAX_VALUE + 1);
        }
        return Bytes.owning(letters);
    }

    private Reply populate(Session session, Request request) {
        Database database = keyspace.of(session);
        long count = size(request.word(2));
        String prefix = request.size() > 3 ? request.word(3).toLatin1() : "key";
        int length = request.size() > 4 ? Math.toIntExact(size(request.word(4))) : 0;
        for (long i = 0; i < count; i++) {
            Bytes key = Bytes.ofLatin1(prefix + ":" + i);
            if (database.find(key).isEmpty()) {
                database.set(key, StringValue.of(filler("value:" + i, length)));
            }
        }
        return Reply.OK;
    }

    /// The text, truncated or zero-padded to `length` bytes; unchanged if `length` is 0.
    private static Bytes filler(String text, int length) {
        return length == 0 ? Bytes.of(text) : Bytes.owning(Arrays.copyOf(Bytes.of(text).toArray(), length));
    }

    private static long size(Bytes word) {
        return Integers.parse(word).stream().filter(number -> number >= 0 && number <= Integer.MAX_VALUE).findFirst()
                .orElseThrow(() -> new CommandException(Errors.NOT_POSITIVE));
    }

    private Reply digest() {
        return Reply.simple(DebugDigest.of(keyspace).toString());
    }

    private Reply values(Session session, Request request) {
        return new Reply.Array(request.words().stream().skip(2)
                .<Reply>map(key -> Reply.simple(DebugDigest.of(keyspace.of(session), key).toString())).toList());
    }
}
