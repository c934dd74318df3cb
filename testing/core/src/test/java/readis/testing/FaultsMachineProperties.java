package readis.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeTry;
import readis.build.NeedsLua;
import readis.protocol.Bytes;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/// Injected faults against models: a server that is really out of memory, and a map of counters.
class FaultsMachineProperties {

    private static final TestRedis REDIS = TestRedis.start();
    private static final TestRedis MODEL = TestRedis.start();
    private static final String SCRIPT = "return(redis.call('INCR',KEYS[1]))";

    enum Fault { NONE, LOADING, ON_KEY_A, ON_INCR }

    enum Route { DIRECT, SCRIPT, TRANSACTION, QUEUED_BEFORE_FAULT }

    /// Increments `keys` during a fault.
    record Step(Fault fault, Route route, List<String> keys) {
    }

    @BeforeTry
    void reset() {
        REDIS.reset();
    }

    @AfterContainer
    static void stop() {
        REDIS.close();
        MODEL.close();
    }

    @Property(tries = 40)
    @NeedsLua
    void injectedOutOfMemoryIsLikeTheRealOne(@ForAll("lines") List<String> before, @ForAll("lines") List<String> during) {
        MODEL.reset();
        MODEL.call("CONFIG", "SET", "maxmemory", 0);
        try (Jedis client = connect(REDIS); Jedis model = connect(MODEL)) {
            before.forEach(line -> assertThat(send(client, line)).isEqualTo(send(model, line)));
            REDIS.faults().answerOutOfMemory();
            MODEL.call("CONFIG", "SET", "maxmemory", 1);
            during.forEach(line -> assertThat(send(client, line)).isEqualTo(send(model, line)));
            assertThat(REDIS.call("GET", "a")).isEqualTo(MODEL.call("GET", "a"));
        }
    }

    @Property(tries = 40)
    @NeedsLua
    void aRefusedCommandOrTransactionChangesNothing(@ForAll("steps") List<Step> steps) {
        check(steps);
    }

    @Property(tries = 15)
    @NeedsLua
    void scriptsCannotBypassAFault(@ForAll("steps") List<Step> steps) {
        check(steps.stream().map(step -> new Step(step.fault(), Route.SCRIPT, step.keys())).toList());
    }

    private static void check(List<Step> steps) {
        Map<String, Long> model = new HashMap<>(Map.of("a", 0L, "b", 0L));
        try (Jedis client = connect(REDIS)) {
            for (Step step : steps) {
                run(step, client);
                incremented(step).forEach(key -> model.merge(key, 1L, Long::sum));
                model.forEach((key, count) ->
                        assertThat(REDIS.call("INCRBY", key, 0)).as("the value of %s", key).isEqualTo(count));
                REDIS.faults().end();
            }
        }
    }

    private static List<String> incremented(Step step) {
        List<String> passing = step.keys().stream()
                .filter(key -> step.fault() == Fault.NONE || step.fault() == Fault.ON_KEY_A && !key.equals("a")).toList();
        return switch (step.route()) {
            case DIRECT, SCRIPT -> passing;
            case TRANSACTION -> passing.equals(step.keys()) ? passing : List.of();
            case QUEUED_BEFORE_FAULT -> step.fault() == Fault.LOADING ? List.of() : step.keys();
        };
    }

    private static void run(Step step, Jedis client) {
        String command = step.route() == Route.SCRIPT ? "EVAL " + SCRIPT + " 1 " : "INCR ";
        List<String> lines = new ArrayList<>(step.keys().stream().map(key -> command + key).toList());
        if (step.route() == Route.TRANSACTION || step.route() == Route.QUEUED_BEFORE_FAULT) {
            lines.addFirst("MULTI");
            lines.addLast("EXEC");
        }
        while (step.route() == Route.QUEUED_BEFORE_FAULT && lines.size() > 1) {
            send(client, lines.removeFirst());
        }
        switch (step.fault()) {
            case NONE -> { }
            case LOADING -> REDIS.faults().answerLoading();
            case ON_KEY_A -> REDIS.faults().onKey("a").answerError("ERR injected");
            case ON_INCR -> REDIS.faults().onCommand("incr").answerError("ERR injected");
        }
        lines.forEach(line -> send(client, line));
    }

    @Property(tries = 20)
    void noDelayedWriteOutlivesReset(@ForAll @IntRange(min = 1, max = 60) int writes, @ForAll boolean isPause)
            throws IOException {
        if (isPause) {
            REDIS.call("CLIENT", "PAUSE", 60_000, "WRITE");
        } else {
            REDIS.faults().delayReplies(Duration.ofMillis(200));
        }
        try (Socket client = new Socket(REDIS.host(), REDIS.port())) {
            client.getOutputStream().write(Bytes.of(("SET a " + "v".repeat(1500) + "\r\n").repeat(writes)).toArray());
            await(() -> !REDIS.commands().isEmpty());
            REDIS.reset();
            String replies = "+OK\r\n".repeat(writes);
            assertThat(client.getInputStream().readNBytes(replies.length())).asString().isEqualTo(replies);
            assertThat(REDIS.call("DBSIZE")).as("DBSIZE").isEqualTo(0L);
            assertThat(REDIS.commands()).isEmpty();
        }
    }

    private static Jedis connect(TestRedis redis) {
        return new Jedis(redis.host(), redis.port(), 60_000);
    }

    private static String send(Jedis client, String line) {
        String[] words = line.split(" ", -1);
        try {
            return String.valueOf(SafeEncoder.encodeObject(
                    client.sendCommand(() -> SafeEncoder.encode(words[0]), Arrays.copyOfRange(words, 1, words.length))));
        } catch (JedisDataException error) {
            return error.getMessage();
        }
    }

    @Provide
    static Arbitrary<List<String>> lines() {
        return Arbitraries.of("MULTI", "EXEC", "INCR a", "GET a", "DEL a", "EVAL " + SCRIPT + " 1 a",
                "EVAL #!lua\n" + SCRIPT + " 1 a", "EVAL redis.call('DEL','a');" + SCRIPT + " 1 a").list().ofMaxSize(8);
    }

    @Provide
    static Arbitrary<List<Step>> steps() {
        return Combinators.combine(Arbitraries.of(Fault.class),
                Arbitraries.of(Route.DIRECT, Route.TRANSACTION, Route.QUEUED_BEFORE_FAULT),
                Arbitraries.of("a", "b").list().ofMinSize(1).ofMaxSize(3)).as(Step::new).list().ofMinSize(3).ofMaxSize(8);
    }
}
