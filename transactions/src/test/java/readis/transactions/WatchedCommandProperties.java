package readis.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.Tuple;
import net.jqwik.api.statistics.Statistics;
import readis.expiration.Expiration;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Session;
import readis.storage.Conversation;
import readis.storage.Place;
import readis.storage.Rooms;
import readis.storage.Step;
import readis.storage.WorkloadSteps;
import readis.workload.Workload;

/// Which keys each command of each data type changes, as WATCH sees it. All keys are watched again before every request.
class WatchedCommandProperties {

    private static final Rooms COMMANDS =
            Rooms.STORAGE.and((keyspace, clock) -> new Expiration(keyspace, clock, () -> 0, () -> 10L).commands());
    private static final List<String> KEYS = List.of("0:a", "0:b", "0:c", "0:d", "1:a", "1:b", "1:c");
    /// These change only consumer groups or a stream's marks, unless they create the key.
    private static final Pattern NOT_COUNTED = Pattern.compile("XGROUP|XSETID|XREADGROUP|XACK|X(AUTO)?CLAIM");
    /// These may write what the key already holds. [#EQUAL_WRITES] has their cases.
    private static final Pattern MAY_REWRITE = Pattern.compile("(GET|[HLMP]|HM)?SET(EX|RANGE)?|H?GETEX|H?(IN|DE)CRBY.*"
            + "|APPEND|BITOP|.*STORE|SORT|GEO(ADD|RADIUS.*)|PFMERGE|COPY|RENAME|SWAPDB|B?LMOVE|B?RPOPLPUSH|LTRIM|ZADD"
            + "|H?P?EXPIRE(AT)?");
    /// A setup, a request that leaves the value of `a` equal, and what EXEC does if `a` was watched in between.
    private static final String EQUAL_WRITES = """
            SET a 1; SET a 1; aborts
            SET a 1; SET a 1 KEEPTTL; aborts
            SET a 1; MSET b 1 a 1; aborts
            SET a 1; INCRBY a 0; aborts
            SET a 1; SETRANGE a 0 1; aborts
            SET a 1 PX 9; GETEX a PX 9; aborts
            SET a 1 PX 9; PEXPIRE a 9; aborts
            SET a 1 PX 9; GETEX a PERSIST; aborts
            HSET a f 1; HSET a f 1; aborts
            RPUSH a x; LSET a 0 x; aborts
            RPUSH a x; LMOVE a a LEFT RIGHT; aborts
            SADD a x; SUNIONSTORE a a; aborts
            MSET a 1 b 1; RENAME b a; aborts
            SET a 1; SET a 2 NX; runs
            SET b 1; SET a 2 XX; runs
            SET a 1; GETEX a PERSIST; runs
            SET a 1; PEXPIRE a 9 XX; runs
            SET a 1; RENAME a a; runs
            SET a 1; COPY a b; runs
            SET a 1; SWAPDB 1 2; runs
            SADD a x; SUNIONSTORE b a; runs
            SADD b x; SINTERSTORE a b c; runs
            ZADD a 1 x; ZADD a 1 x; runs
            """;

    private final Workload workload = WorkloadSteps.workload(new Conversation(COMMANDS).table())
            .without(command -> command.name().equals("pfdebug"));

    @Property(tries = 200)
    @Law("TRX-4")
    void aCommandAbortsTheWatchersOfTheKeysThatItChanges(@ForAll("sessions") List<Step> steps) {
        Conversation server = new Conversation(COMMANDS);
        Watches watches = new Watches(server.keyspace());
        Session client = new Session(1, true);
        client.allowBlocking(false);
        Map<String, String> before = Map.of();
        for (Step step : steps) {
            Map<String, Transaction> watchers = watchAll(watches);
            Reply reply = step instanceof Step.Ask(Request request) ? server.ask(client, request)
                    : server.take(step).orElse(Reply.NONE);
            Map<String, String> after = visibleData(server);
            String name = step.toString().split(" ", 2)[0].toUpperCase(Locale.ROOT);
            boolean isCounted = !NOT_COUNTED.matcher(name).matches();
            boolean mayRewrite = MAY_REWRITE.matcher(name).matches() && !(reply instanceof Reply.Error);
            for (String key : KEYS) {
                boolean hasChanged = isCounted ? !Objects.equals(before.get(key), after.get(key))
                        : before.containsKey(key) != after.containsKey(key);
                if (hasChanged != watches.isOutdated(watchers.get(key)) && (hasChanged || !mayRewrite)) {
                    throw new AssertionError("if the key %s is watched before %s, EXEC must %s"
                            .formatted(key, step, hasChanged ? "abort, but it runs" : "run, but it aborts"));
                }
            }
            watchers.values().forEach(watches::unwatch);
            before = after;
        }
        Statistics.label("several keys remain").collect(before.size() > 1)
                .coverage(seen -> seen.check(true).percentage(share -> share > 10));
    }

    private static Map<String, Transaction> watchAll(Watches watches) {
        Map<String, Transaction> watchers = new TreeMap<>();
        for (String key : KEYS) {
            watchers.put(key, new Transaction());
            watches.watch(watchers.get(key), new Place(key.charAt(0) - '0', Bytes.of(key.substring(2))));
        }
        return watchers;
    }

    /// Deadlines and values, without expired keys and consumer groups.
    private static Map<String, String> visibleData(Conversation server) {
        Map<String, String> data = new TreeMap<>();
        server.living(server.contents()).forEach((key, held) ->
                data.put(key, held.deadline() + held.value().toLatin1().split("group ", 2)[0]));
        return data;
    }

    @Provide
    Arbitrary<List<Step>> sessions() {
        return Arbitraries.oneOf(workload.topics().stream().map(this::sessionsOn).toList());
    }

    private Arbitrary<List<Step>> sessionsOn(String topic) {
        Arbitrary<Request> setup = Arbitraries.randomValue(random -> {
            List<Request> all = workload.setup(topic, random);
            return all.get(random.nextInt(all.size()));
        });
        Arbitrary<Request> requests = Arbitraries.randomValue(random -> workload.request(topic, random));
        return Arbitraries.<Step>frequencyOf(
                Tuple.of(5, setup.map(Step.Ask::new)),
                Tuple.of(30, requests.map(Step.Ask::new)),
                Tuple.of(2, Arbitraries.of("-- 60 ms pass --", "SELECT 0", "SELECT 1").map(Step::of)))
                .list().ofMaxSize(120).withSizeDistribution(RandomDistribution.uniform()).withoutEdgeCases();
    }

    @Property
    @Law("TRX-4")
    void aWriteCountsEvenIfItStoresTheSameValue(@ForAll("equalWrites") String row) {
        String[] columns = row.split("; ", -1);
        Parlour server = new Parlour(COMMANDS);
        List<String> lines = List.of(columns[0], "WATCH a", columns[1], "MULTI");
        lines.forEach(line -> server.ask(1, line));
        assertThat(server.ask(1, "EXEC").equals(Reply.NULL_ARRAY) ? "aborts" : "runs").as("EXEC after %s", lines)
                .isEqualTo(columns[2]);
    }

    @Provide
    Arbitrary<String> equalWrites() {
        return Arbitraries.of(EQUAL_WRITES.lines().toList());
    }
}
