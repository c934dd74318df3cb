package readis.persistence.aof;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Arbitrary;
import readis.persistence.LosingDisk;
import readis.persistence.Scripts;
import readis.protocol.Request;
import readis.storage.WorkloadSteps;
import readis.workload.Workload;

/// A step in the life of a [ScriptedServer].
sealed interface ServerStep {

    /// One request, or several in a transaction.
    record Send(List<Request> requests) implements ServerStep {
        @Override
        public String toString() {
            String text = requests.stream().map(Send::typed).collect(Collectors.joining("; "));
            return requests.size() == 1 ? text : "MULTI; " + text + "; EXEC";
        }

        private static String typed(Request request) {
            return request.words().stream().map(LogWalk::typed).collect(Collectors.joining(" "));
        }
    }

    enum Event implements ServerStep {
        TIME_PASSES("-- 60 ms pass --"),
        ACTIVE_EXPIRY("-- active expiry runs --"),
        EVICTION("-- the key a is evicted from every database --"),
        SNAPSHOT_ENDS("-- the running snapshot ends --"),
        RESTART("-- the server is killed, and restarts 60 ms later --");

        private final String text;

        Event(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    static ServerStep of(String... lines) {
        return new Send(Stream.of(lines).map(line -> Request.of(line.split(" ", -1))).toList());
    }

    /// Scripts on one data type each: settings, the type's setup, and `length` steps. These are requests for every
    /// command with every option, transactions, changes of database, expiry and eviction. One in six is of `others`.
    static Arbitrary<List<ServerStep>> scripts(int length, List<ServerStep> others) {
        Workload workload = WorkloadSteps.workload(LogHouse.on(new LosingDisk()).conversation().table());
        List<ServerStep> events = List.of(Event.TIME_PASSES, Event.TIME_PASSES, Event.ACTIVE_EXPIRY, Event.EVICTION,
                of("SELECT 0"), of("SELECT 1"));
        return Scripts.of(random -> {
            String topic = pick(workload.topics(), random);
            List<ServerStep> steps = new ArrayList<>(settings(random));
            steps.add(of("SELECT " + pick(List.of(0, 1, 15), random)));
            workload.setup(topic, random).forEach(request -> steps.add(new Send(List.of(request))));
            Stream.generate(() -> switch (random.nextInt(12)) {
                case 0, 1 -> pick(others, random);
                case 2 -> pick(events, random);
                case 3 -> new Send(workload.setup(topic, random));
                default -> new Send(List.of(workload.request(topic, random)));
            }).limit(length).forEach(steps::add);
            return steps;
        });
    }

    private static List<ServerStep> settings(Random random) {
        return Stream.of("aof-use-rdb-preamble no", "aof-timestamp-enabled yes", "aof-disable-auto-gc yes",
                "rdbcompression no", "hash-max-listpack-entries 1", "set-max-intset-entries 2", "set-max-listpack-entries 1",
                "zset-max-listpack-entries 1", "list-max-listpack-size 2", "stream-node-max-entries 2")
                .filter(_ -> random.nextBoolean()).map(setting -> of("CONFIG SET " + setting)).toList();
    }

    private static <T> T pick(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
