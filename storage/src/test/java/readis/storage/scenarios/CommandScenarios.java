package readis.storage.scenarios;

import static readis.storage.scenarios.Scenarios.pick;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Spelling;
import readis.storage.HandClock;
import readis.storage.WorkloadSteps;
import readis.workload.Workload;

/// Scenarios that each try one command, with arguments that the workload draws from its row.
///
/// They vary the database, the encodings and the earlier commands. A key may be missing, of another type, with or without a
/// TTL, in its last millisecond, or expired.
public final class CommandScenarios {

    private static final int REQUESTS = 6;
    private static final Pattern PLAIN_WORD = Pattern.compile("[!-~&&[^\"']]+");
    private static final List<String> KEYS = List.of("a", "b", "c");
    /// The keys that SORT's patterns and STORE name besides.
    private static final List<String> SORT_KEYS = List.of("a", "b", "c", "d", "w_1", "w_2", "h_1");
    /// For each topic, settings under which even small values have the large encoding.
    private static final Map<String, List<String>> ENCODING_LIMITS = Map.of(
            "list", List.of("list-max-listpack-size"),
            "set", List.of("set-max-intset-entries", "set-max-listpack-entries"),
            "hash", List.of("hash-max-listpack-entries"),
            "sorted-set", List.of("zset-max-listpack-entries"),
            "lex", List.of("zset-max-listpack-entries"),
            "geo", List.of("zset-max-listpack-entries"),
            "stream", List.of("stream-node-max-entries"),
            "hyperloglog", List.of("hll-sparse-max-bytes"),
            "sorting", List.of("set-max-intset-entries", "set-max-listpack-entries"));

    private final Workload workload;
    /// A command is listed once, and once more for each of its arguments, because options need more tries.
    private final List<Command> commands = new ArrayList<>();

    public CommandScenarios(ScenarioServer server, Predicate<Command> isTried) {
        CommandTable table = server.conversation().table();
        boolean canReplayHgetex = table.named(Bytes.of("hpexpireat")).isPresent();
        workload = WorkloadSteps.workload(table).without(command -> command.name().equals("hgetex") && !canReplayHgetex);
        workload.commands().stream().filter(isTried)
                .forEach(command -> commands.addAll(Collections.nCopies(1 + command.arguments().size(), command)));
    }

    /// Whether the command works on keys of any type, or on whole databases.
    public static boolean isGeneric(Command command) {
        return command.group().matches("generic|server");
    }

    /// The command runs several times, between other commands, the passing of time and these `events`.
    public Arbitrary<List<String>> mixedWith(String... events) {
        return Scenarios.drawnBy(random -> {
            Command command = pick(commands, random);
            String topic = pick(workload.topics(command), random);
            List<String> lines = setup(topic, random);
            for (int i = 0; i < REQUESTS; i++) {
                String key = pick(KEYS, random);
                lines.addAll(switch (random.nextInt(12)) {
                    case 0 -> List.of("DEL " + key, pick(List.of("SET", "RPUSH"), random) + " " + key + " x");
                    case 1 -> List.of("PEXPIREAT " + key + " " + (HandClock.BEGINNING + 100));
                    case 2, 3 -> List.of(pick(List.of("-- 50 ms pass --", "-- 101 ms pass --"), random));
                    case 4, 5, 6 -> List.of(line(workload.request(topic, random)));
                    case 7, 8 -> Stream.of(events).filter(_ -> random.nextBoolean()).toList();
                    default -> List.of();
                });
                lines.add(line(workload.request(command, topic, random)));
            }
            return lines;
        });
    }

    /// Some keys expire just before the command runs. They have copies in another database, for MOVE and COPY.
    public Arbitrary<List<String>> onExpiredKeys() {
        return Scenarios.drawnBy(random -> {
            Command command = pick(commands, random);
            String topic = pick(workload.topics(command), random);
            List<String> lines = setup(topic, random);
            for (String key : topic.equals("sorting") ? SORT_KEYS : KEYS) {
                if (random.nextBoolean()) {
                    lines.add("PEXPIREAT " + key + " " + (HandClock.BEGINNING + 10));
                }
            }
            if (isGeneric(command)) {
                lines.add("COPY " + pick(KEYS, random) + " a DB 2");
                lines.add("COPY " + pick(KEYS, random) + " b DB 2");
            }
            lines.add("-- 11 ms pass --");
            for (int i = 0; i < REQUESTS / 2; i++) {
                lines.add(line(workload.request(command, topic, random)));
            }
            return lines;
        });
    }

    /// A command on the whole database finds more expired keys than the 100 after which a replica's RANDOMKEY gives up.
    public static Arbitrary<List<String>> onManyExpiredKeys() {
        return Combinators.combine(Arbitraries.of("SET a x PX 1", "SET a x PX 9", "SET a x"),
                Arbitraries.of("RANDOMKEY", "KEYS *", "KEYS k1", "SCAN 0 COUNT 1000", "SCAN 0 MATCH k* TYPE string"))
                .as((otherKey, command) -> List.of("SET k{1..300} x PX 1", otherKey, "-- 2 ms pass --", command));
    }

    private List<String> setup(String topic, Random random) {
        List<String> lines = new ArrayList<>();
        if (random.nextInt(3) == 0) {
            ENCODING_LIMITS.getOrDefault(topic, List.of()).forEach(limit -> lines.add("CONFIG SET " + limit + " 2"));
        }
        lines.add("SELECT " + random.nextInt(2));
        workload.setup(topic, random).forEach(request -> lines.add(line(request)));
        lines.add(pick(List.of("COPY a c", "SET c 7 NX", "DEL c"), random));
        return lines;
    }

    /// The request as typed in redis-cli.
    static String line(Request request) {
        return request.words().stream()
                .map(word -> PLAIN_WORD.matcher(word.toLatin1()).matches() ? word.toLatin1() : Spelling.escaped(word))
                .collect(Collectors.joining(" "));
    }
}
