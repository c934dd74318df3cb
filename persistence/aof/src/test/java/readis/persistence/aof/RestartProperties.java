package readis.persistence.aof;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.statistics.Statistics;
import readis.laws.Law;
import readis.persistence.Scripts;
import readis.persistence.aof.ServerStep.Event;

/// A restart from the AOF after any commands, after any administration, and with large values.
class RestartProperties {

    private static final ServerStep REWRITE = ServerStep.of("BGREWRITEAOF");

    /// The last restart reads only a base, and the one before it mostly the commands' effects.
    @Property(tries = 200)
    @Law("PER-22")
    void everyCommandSurvivesARestart(@ForAll("commands") List<ServerStep> steps) {
        cover("several keys remain", run(steps).data().size() > 1);
    }

    @Provide
    Arbitrary<List<ServerStep>> commands() {
        List<ServerStep> ending = List.of(Event.RESTART, REWRITE, Event.SNAPSHOT_ENDS, Event.RESTART);
        List<ServerStep> others = List.of(Event.RESTART, Event.TIME_PASSES, ServerStep.of("PEXPIRE a 5000"));
        return Scripts.shrinkable(ServerStep.scripts(30, others)
                .map(steps -> Stream.concat(steps.stream(), ending.stream()).toList()));
    }

    /// Rewrites and switches of the AOF, also inside a transaction or during another snapshot. Each APPEND shows if it
    /// is lost, repeated, reordered, or replayed in another database.
    @Property(tries = 200)
    @Law("PER-22")
    void administrationLosesAndRepeatsNoWrite(@ForAll("administration") List<ServerStep> steps) {
        ScriptedServer server = run(steps);
        server.restart();
        cover("two databases", server.data().size() > 1);
        cover("several restarts", steps.contains(Event.RESTART));
    }

    @Provide
    Arbitrary<List<ServerStep>> administration() {
        Arbitrary<String> writes = Arbitraries.of("APPEND a x", "APPEND a y");
        Arbitrary<String> controls = Arbitraries.frequency(Tuple.of(3, "BGREWRITEAOF"), Tuple.of(1, "SELECT 0"),
                Tuple.of(2, "SELECT 1"), Tuple.of(2, "CONFIG SET appendonly no"), Tuple.of(3, "CONFIG SET appendonly yes"));
        Arbitrary<String> rare = Arbitraries.of("BGSAVE", "DEBUG LOADAOF", "CONFIG SET aof-use-rdb-preamble no",
                "CONFIG SET aof-disable-auto-gc yes", "CONFIG SET auto-aof-rewrite-min-size 1");
        return Scripts.shrinkable(Arbitraries.<ServerStep>frequencyOf(
                Tuple.of(6, writes.map(ServerStep::of)),
                Tuple.of(6, controls.map(ServerStep::of)),
                Tuple.of(3, Combinators.combine(writes, controls, writes).as(ServerStep::of)),
                Tuple.of(3, rare.map(ServerStep::of)),
                Tuple.of(3, Arbitraries.just(Event.SNAPSHOT_ENDS)),
                Tuple.of(1, Arbitraries.just(Event.RESTART))).list().ofSize(25));
    }

    /// The rewrite has no increment, so it cannot become the first base.
    @Example
    @Law("PER-22")
    void aTransactionMayEnableTheAofDuringARewrite() {
        run(List.of(ServerStep.of("CONFIG SET appendonly no"), REWRITE, ServerStep.of("INCR a"),
                ServerStep.of("CONFIG SET appendonly yes", "INCR a"), Event.RESTART));
    }

    @Property
    @Law("PER-22")
    void aValueAtALimitOfTheFormatSurvivesARestart(@ForAll("edgeWrites") String write, @ForAll boolean hasRdbPreamble) {
        run(List.of(ServerStep.of("CONFIG SET aof-use-rdb-preamble " + (hasRdbPreamble ? "yes" : "no")),
                ServerStep.of(write.split("; ", -1)), Event.RESTART, REWRITE, Event.SNAPSHOT_ENDS, Event.RESTART));
    }

    /// Lengths and numbers at which an encoding changes, and words that mean something elsewhere in the file.
    @Provide
    Arbitrary<String> edgeWrites() {
        Stream<String> strings = Stream.of(21, 63, 64, 266, 16_383, 16_384, 65_536, (1 << 20) + 1)
                .map(length -> "SETRANGE a " + (length - 1) + " x");
        Stream<String> numbers = Stream.of(7, 12, 15, 23, 31, 62).map(bits -> 1L << bits)
                .map(limit -> "%s %s %s %s".formatted(limit - 1, limit, -limit, -limit - 1))
                .map("MSET %1$s; RPUSH a %1$s; SADD b %1$s; ZADD c %1$s"::formatted);
        Stream<String> others = Stream.of("MSET exec multi #TS:1 *1; MSET a 007 b -0 c +1", "SELECT 15; INCR a",
                "ZADD a inf x -inf y 1e-320 z 0.30000000000000004 w", "SET a x PX 5000000000",
                "XADD a 18446744073709551615-4294967296 f v", "XADD a MAXLEN 0 5-5 f v", "XGROUP CREATE a g $ MKSTREAM");
        return Arbitraries.of(Stream.concat(Stream.concat(strings, numbers), others).toList());
    }

    /// Each value takes several pieces of a base, and several buffers of the reader.
    @Property
    @Law("PER-22")
    void aLargeValueSurvivesARestart(@ForAll("additions") String sent600Times, @ForAll boolean hasRdbPreamble) {
        ScriptedServer server = withLargeValue(sent600Times, hasRdbPreamble);
        List.of(Event.RESTART, REWRITE, Event.SNAPSHOT_ENDS, Event.RESTART).forEach(server::take);
    }

    /// If the base had a later change, replaying the increment would repeat that change, or SWAPDB would misplace the key.
    @Property
    @Law("PER-40")
    void aBaseShowsALargeValueAsItWas(@ForAll("additions") String sent600Times, @ForAll boolean hasRdbPreamble) {
        ScriptedServer server = withLargeValue(sent600Times, hasRdbPreamble);
        List<String> lines = List.of("BGREWRITEAOF", "COPY a old", sent600Times.replace("#", "600"), "PERSIST a",
                "SELECT 0", "INCR b", "SWAPDB 0 1");
        lines.forEach(line -> server.take(ServerStep.of(line)));
        server.take(Event.SNAPSHOT_ENDS);
        try {
            server.restart();
        } catch (AssertionError difference) {
            throw new AssertionError("after " + lines + ",\n" + difference.getMessage(), difference);
        }
    }

    /// The key `a` of database 1, with a TTL. If it is a stream, all its entries are pending.
    private static ScriptedServer withLargeValue(String addition, boolean hasRdbPreamble) {
        ScriptedServer server = new ScriptedServer();
        server.take(ServerStep.of("CONFIG SET aof-use-rdb-preamble " + (hasRdbPreamble ? "yes" : "no"), "INCR b"));
        server.take(ServerStep.of("SELECT 1"));
        server.take(ServerStep.of(IntStream.range(0, 600)
                .mapToObj(i -> addition.replace("#", String.valueOf(i)) + "x".repeat(250)).toArray(String[]::new)));
        server.take(ServerStep.of("EXPIRE a 100", "XGROUP CREATE a g 0", "XREADGROUP GROUP g c STREAMS a >", "XDEL a 1-1"));
        return server;
    }

    /// `#` stands for a counter.
    @Provide
    Arbitrary<String> additions() {
        return Arbitraries.of("RPUSH a e#", "APPEND a #", "SADD a m#", "ZADD a #.1 m#", "HSET a f# v",
                "HSETEX a EX 9# FIELDS 1 f# v", "XADD a #-1 f v");
    }

    private static ScriptedServer run(List<ServerStep> steps) {
        ScriptedServer server = new ScriptedServer();
        steps.forEach(server::take);
        return server;
    }

    private static void cover(String ingredient, boolean occurs) {
        Statistics.label(ingredient).collect(occurs).coverage(seen -> seen.check(true).percentage(share -> share > 10));
    }
}
