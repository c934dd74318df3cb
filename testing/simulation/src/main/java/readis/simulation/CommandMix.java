package readis.simulation;

import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// The commands that a [RandomClient] sends besides its appends and reads. They have no history, but replicas and restarts
/// must reproduce their effects.
///
/// In a template, `@` is the hash tag, `#` a random digit, `%` the last DUMP, and `;` separates the commands of a pipeline.
final class CommandMix {

    static final String DUMP = "HINCRBY @h n 1;DUMP @h";

    private static final List<String> COMMANDS = List.of("SET @t # PX #00", "INCRBYFLOAT @t 0.#", "GETEX @t PX #00",
            "SADD @s # a# b#", "SPOP @s 2", "HINCRBY @h f# 1", "HPEXPIRE @h #00 FIELDS 1 f#", "HPERSIST @h FIELDS 1 f#",
            "ZINCRBY @z 1.# m#", "BZPOPMIN @z 0.0#", "XADD @x MAXLEN 5 * f #", "XGROUP CREATE @x g 0 MKSTREAM",
            "XREADGROUP GROUP g c# BLOCK #0 STREAMS @x >", "XAUTOCLAIM @x g c# #0 0", "PFADD @p #", "SETBIT @b #1 1",
            "GEOADD @g # # m#", "LPUSH @q #", "BLPOP @q 0.0#", "BLMOVE @q @o LEFT RIGHT 0.0#", "COPY @h @c REPLACE",
            "PEXPIRE @s #00", "SORT @s ALPHA STORE @o", "INCR @n;WAIT 1 #0", "INCR @n;WAITAOF 0 1 #0",
            "WATCH @t;MULTI;INCR @n;RENAME @t @c;EXEC", "SELECT 1;INCR @n;SELECT 0", "PUBLISH news " + "x".repeat(3000),
            DUMP, "RESTORE @r #00 % REPLACE", "RESTORE @r# #0 %;PERSIST @r#", "TAG @h t#", "UNTAG @h t#",
            "SETTAG @c # PX #00 t#", "INVALIDATE t#",
            "EVAL \"return redis.call('SET', KEYS[1], redis.call('TIME')[2])\" 1 @e");

    /// A tagged key that lives only as long as it is renewed.
    private static final String LEASE = "SET @l 1 NX;TAG @l lease;PEXPIRE @l 500";
    private static final List<String> WAITS = List.of("WAIT # 10", "WAIT 1 #0", "WAITAOF 0 0 0", "WAITAOF 1 0 #0",
            "WAITAOF 0 1 #0");

    private final List<String> commands;

    /// Random, so that compression does not shrink a snapshot.
    private final String largeValue;

    CommandMix(Load load) {
        SplittableRandom random = new SplittableRandom(load.mix());
        commands = COMMANDS.stream().filter(command -> load.mix() == 0 || command.equals(DUMP) || random.nextBoolean())
                .toList();
        byte[] bytes = new byte[(load.values() + 1) / 2];
        random.nextBytes(bytes);
        largeValue = HexFormat.of().formatHex(bytes);
    }

    /// The next template, with its digits filled in.
    String next(RandomGenerator random) {
        if (!largeValue.isEmpty() && random.nextInt(3) == 0) {
            return "SET @v" + random.nextInt(2) + " " + largeValue;
        }
        return pick(random.nextInt(4) == 0 ? List.of(LEASE) : commands, random);
    }

    /// A WAIT or WAITAOF to follow an append.
    String nextWait(RandomGenerator random) {
        return pick(WAITS, random);
    }

    private static String pick(List<String> templates, RandomGenerator random) {
        return templates.get(random.nextInt(templates.size())).replace("#", Integer.toString(random.nextInt(1, 4)));
    }
}
