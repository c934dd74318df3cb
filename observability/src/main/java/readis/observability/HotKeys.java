package readis.observability;

import static readis.protocol.command.CommandFlag.ADMIN;
import static readis.protocol.command.CommandFlag.LOADING;
import static readis.protocol.command.CommandFlag.NOSCRIPT;
import static readis.protocol.command.CommandFlag.STALE;

import java.time.InstantSource;
import java.util.List;
import readis.observability.HotKeySketch.HotKey;
import readis.protocol.Bytes;
import readis.protocol.Integers;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.AllowedKeys;
import readis.protocol.command.Command;
import readis.protocol.command.CommandException;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.Directive;
import readis.protocol.command.HelpText;
import readis.protocol.command.Session;
import readis.storage.SipHash;

/// HOTKEYS: the most requested keys and their requests per second.
///
/// Counts decay with a half-life of 30 seconds, so rates reflect about the last minute. While `hotkeys-tracking` is off,
/// nothing is counted or stored.
///
/// A busy server samples. After 1,000 keys in one tick, it skips a random number of keys, and weights the next one
/// accordingly.
///
/// Differs from Redis in: 8.6 has a HOTKEYS that measures processor time and bytes between START and STOP. This one counts
/// requests, and goes on for as long as it is switched on.
final class HotKeys {

    private static final long DATABASE_STEP = 0x9e37_79b9_7f4a_7c15L;
    private static final int BUCKETS = 256;

    /// The number of keys per tick after which sampling begins.
    private static final int KEYS_A_TICK = 1000;
    private static final double HALF_LIFE_MS = 30_000;
    private static final double LIFE_SECONDS = HALF_LIFE_MS / 1000 / Math.log(2);
    private static final long DEFAULT_COUNT = 10;
    private static final long LARGEST_COUNT = 64;

    /// A hot key has at least one in this many requests. A rarer key may hold a counter by chance.
    private static final double MAX_REQUESTS_PER_HIT = 1000;

    private static final Reply.Error OFF =
            Reply.error("ERR hot keys are not counted. To begin, type: CONFIG SET hotkeys-tracking yes");

    private final InstantSource clock;
    private final SipHash hashing;
    private final Directive<Boolean> tracking = Directive.yesOrNo("hotkeys-tracking", false);
    private HotKeySketch sketch = new HotKeySketch(0);
    private boolean isOn;
    private long fadedUntil;
    private double seconds;
    private int lookedAt;
    private int waiting;
    private int enough = 1;
    private long lot;

    /// @param hashing a keyed hash function, so that clients cannot force collisions
    HotKeys(InstantSource clock, SipHash hashing) {
        this.clock = clock;
        this.hashing = hashing;
    }

    List<Directive<?>> directives() {
        return List.of(tracking);
    }

    boolean isOn() {
        return isOn;
    }

    /// Starts or stops tracking after the setting has changed.
    void follow() {
        if (isOn != tracking.value()) {
            isOn = tracking.value();
            restart();
        }
    }

    private void restart() {
        sketch = new HotKeySketch(isOn ? BUCKETS : 0);
        fadedUntil = clock.millis();
        seconds = 0;
    }

    /// Counts a command's keys. For a script, the commands that it calls are counted instead.
    ///
    /// @param isRetry whether this is the retry of a blocked command
    void ran(int database, Command command, Request request, boolean isRetry) {
        if (!isOn || isRetry || command.has(CommandFlag.SKIP_MONITOR)) {
            return;
        }
        if (command.onlyKey() > 0) {
            count(database, request, command.onlyKey());
        } else if (!command.keys().isEmpty()) {
            command.keyPositions(request).orElse(List.of()).forEach(position -> count(database, request, position));
        }
    }

    private void count(int database, Request request, int position) {
        if (++waiting >= enough) {
            Bytes key = request.word(position);
            sketch.count(database, key, identity(database, key), waiting);
            waiting = 0;
            enough = ++lookedAt < KEYS_A_TICK ? 1 : drawn();
        }
    }

    /// A number from 1 to 16, from the high bits of a linear congruential generator, which are its most random.
    private int drawn() {
        lot = lot * 6_364_136_223_846_793_005L + 1;
        return 1 + (int) (lot >>> 60);
    }

    /// A hash of the key and its database.
    private long identity(int database, Bytes key) {
        return hashing.hash(key) + database * DATABASE_STEP;
    }

    /// Decays the counts. The observed time decays by the same factor, so their ratio is a rate from the first second on.
    void tick() {
        lookedAt = 0;
        enough = 1;
        if (isOn) {
            long now = clock.millis();
            double factor = Math.pow(0.5, Math.max(0, now - fadedUntil) / HALF_LIFE_MS);
            sketch.fade(factor);
            seconds = seconds * factor + LIFE_SECONDS * (1 - factor);
            fadedUntil = now;
        }
    }

    Command row() {
        return Command.named("hotkeys").group("server").since("7.2.0")
                .summary("Returns the keys that are asked for most, with their rates. A Readis extension.")
                .complexity("O(1)").flags(ADMIN, NOSCRIPT, LOADING, STALE)
                .tips("nondeterministic_output", "request_policy:all_nodes", "response_policy:special")
                .runsAndHolds((session, request) -> hottest(session, request, DEFAULT_COUNT),
                        row("count", "Returns up to COUNT of the most requested keys, with their rates.")
                                .syntax("count:integer").arity(3)
                                .runs((session, request) -> hottest(session, request, count(request))),
                        row("reset", "Forgets what was counted.").arity(2).runs((_, _) -> {
                            restart();
                            return Reply.OK;
                        }),
                        HelpText.row("hotkeys", "server", "7.2.0", List.of(),
                                "(no subcommand)",
                                "    Return the 10 keys that are asked for most: key, database, requests a second,",
                                "    and their part of all requests with a key, in percent.",
                                "COUNT <count>",
                                "    Return the top <count> keys (at most 64).",
                                "RESET",
                                "    Forget what was counted."));
    }

    private static Command.Row row(String name, String summary) {
        return Command.named(name).group("server").since("7.2.0").summary(summary).flags(ADMIN, NOSCRIPT, LOADING, STALE)
                .tips("nondeterministic_output", "request_policy:all_nodes", "response_policy:special");
    }

    private static long count(Request request) {
        return Integers.parse(request.word(2)).stream().filter(count -> count >= 1 && count <= LARGEST_COUNT).findFirst()
                .orElseThrow(() -> new CommandException(
                        Reply.error("ERR COUNT must be between 1 and " + LARGEST_COUNT)));
    }

    private Reply hottest(Session session, Request request, long limit) {
        if (!isOn) {
            throw new CommandException(OFF);
        }
        tick();
        AllowedKeys readable = session.permissions().readableKeys(request);
        return new Reply.Array(sketch.hottest(Integer.MAX_VALUE).stream()
                .filter(hot -> hot.count() * MAX_REQUESTS_PER_HIT >= sketch.all() && isVisible(hot.key(), readable))
                .limit(limit).<Reply>map(this::described).toList());
    }

    /// A truncated name cannot be matched against key patterns.
    private static boolean isVisible(Bytes key, AllowedKeys readable) {
        return readable.isEveryKey() || key.length() <= HotKeySketch.LONGEST_KEY && readable.contains(key);
    }

    /// During the first second, the count is treated as that of a whole second.
    private Reply described(HotKey hot) {
        return new Reply.Map(List.of(
                Reply.entry("key", Reply.bulk(hot.key())),
                Reply.entry("database", Reply.integer(hot.database())),
                Reply.entry("requests-per-second", rounded(hot.count() / Math.max(1, seconds))),
                Reply.entry("percent", rounded(100 * hot.count() / sketch.all()))));
    }

    private static Reply rounded(double number) {
        return new Reply.Double(Math.round(number * 10) / 10.0);
    }
}
