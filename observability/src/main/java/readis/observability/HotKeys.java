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

/// HOTKEYS: the keys that are asked for most, and how often a second.
///
/// What was asked half a minute ago counts half, so the rates are those of the last minute or so. While
/// `hotkeys-tracking` is off, nothing is counted and nothing is kept.
///
/// A busy server does not look at every key. When it has looked at many in a tenth of a second, it passes some over, as many
/// as a lot says, and the next one stands for them too.
///
/// Differs from Redis in: 8.6 has a HOTKEYS that measures processor time and bytes between START and STOP. This one counts
/// requests, and goes on for as long as it is switched on.
final class HotKeys {

    private static final long DATABASE_STEP = 0x9e37_79b9_7f4a_7c15L;
    private static final int BUCKETS = 256;

    /// So many keys are looked at between two ticks, before any is passed over.
    private static final int KEYS_A_TICK = 1000;
    private static final double HALF_LIFE_MS = 30_000;
    private static final double LIFE_SECONDS = HALF_LIFE_MS / 1000 / Math.log(2);
    private static final long USUAL_COUNT = 10;
    private static final long LARGEST_COUNT = 64;

    /// Of how many requests a key must have one to be hot: with fewer it may have a counter by chance.
    private static final double MOST_REQUESTS = 1000;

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

    /// @param hashing hashes keys so that no client can foresee it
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

    /// Begins or ends to count, if the setting says so now.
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

    /// A command has run in this database. What a script calls is counted, and not the script itself.
    ///
    /// @param isRetry whether it was tried before, and blocked its client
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

    /// From 1 to 16. It comes from a linear congruential generator, of which the highest bits are the best.
    private int drawn() {
        lot = lot * 6_364_136_223_846_793_005L + 1;
        return 1 + (int) (lot >>> 60);
    }

    /// 64 bits that stand for a key: it is another one in each database.
    private long identity(int database, Bytes key) {
        return hashing.hash(key) + database * DATABASE_STEP;
    }

    /// Lets what was counted fade with the time that has passed. The seconds in which it was counted fade alike, so that
    /// their ratio is a rate from the first second on.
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
        return Command.named("hotkeys").group("server").since("8.6.0")
                .summary("Returns the keys that are asked for most, with their rates.")
                .complexity("O(1)").flags(ADMIN, NOSCRIPT, LOADING, STALE)
                .tips("nondeterministic_output", "request_policy:all_nodes", "response_policy:special")
                .runsAndHolds((session, request) -> hottest(session, request, USUAL_COUNT),
                        row("count", "Returns so many of the keys that are asked for most, with their rates.")
                                .syntax("count:integer").arity(3)
                                .runs((session, request) -> hottest(session, request, count(request))),
                        row("reset", "Forgets what was counted.").arity(2).runs((_, _) -> {
                            restart();
                            return Reply.OK;
                        }),
                        HelpText.row("hotkeys", "server", "8.6.0", List.of(),
                                "(no subcommand)",
                                "    Return the 10 keys that are asked for most: key, database, requests a second,",
                                "    and their part of all requests with a key, in percent.",
                                "COUNT <count>",
                                "    Return so many, 64 at most.",
                                "RESET",
                                "    Forget what was counted."));
    }

    private static Command.Row row(String name, String summary) {
        return Command.named(name).group("server").since("8.6.0").summary(summary).flags(ADMIN, NOSCRIPT, LOADING, STALE)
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
                .filter(hot -> hot.count() * MOST_REQUESTS >= sketch.all() && isVisible(hot.key(), readable))
                .limit(limit).<Reply>map(this::described).toList());
    }

    /// A truncated name cannot be matched against key patterns.
    private static boolean isVisible(Bytes key, AllowedKeys readable) {
        return readable.isEveryKey() || key.length() <= HotKeySketch.LONGEST_KEY && readable.contains(key);
    }

    /// In the first second there is no rate yet: what was counted counts as that of a whole one.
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
