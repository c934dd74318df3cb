package readis.persistence.aof;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;
import readis.laws.Law;
import readis.persistence.Datasets;
import readis.persistence.LosingDisk;
import readis.persistence.Sink;
import readis.persistence.SnapshotFormat;
import readis.persistence.snapshot.Snapshot;
import readis.protocol.Bytes;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.seed.Seed;
import readis.storage.Value;
import readis.storage.WorkloadSteps;
import readis.workload.Workload;

/// Only the first change of a key can spoil a snapshot, so a new snapshot starts before every step. This test is here
/// because it needs the commands of `expiration`.
class FirstChangeProperties {

    private static final int REQUESTS_PER_COMMAND = 40;

    private final Workload workload = WorkloadSteps.workload(LogHouse.on(new LosingDisk()).conversation().table());

    @Property(tries = 150)
    @Law("PER-40")
    void noCommandOrEventChangesARunningSnapshot(@ForAll("scripts") List<ServerStep> steps) {
        ScriptedServer server = new ScriptedServer();
        server.take(ServerStep.of("CONFIG SET appendonly no"));
        steps.forEach(step -> check(server, step, ""));
        Statistics.label("a key expires").collect(server.keyspace().deaths() > 0)
                .coverage(seen -> seen.check(true).percentage(share -> share > 5));
    }

    /// In a random script, an option such as GETEX's PERSIST seldom meets a key that has the right type and a TTL.
    @Property
    @Law("PER-40")
    void noWriteToAKeyWithATtlChangesARunningSnapshot(@ForAll("writes") Command command) {
        ScriptedServer server = new ScriptedServer();
        server.take(ServerStep.of("CONFIG SET appendonly no"));
        RandomGenerator random = Seed.random();
        List<String> topics = workload.topics(command);
        for (int i = 0; i < REQUESTS_PER_COMMAND; i++) {
            String topic = topics.get(i % topics.size());
            List<ServerStep> setup = List.of(ServerStep.of("FLUSHDB"), new ServerStep.Send(workload.setup(topic, random)),
                    ServerStep.of("PEXPIRE a 5000"));
            setup.forEach(server::take);
            check(server, new ServerStep.Send(List.of(workload.request(command, topic, random))), ", after " + setup);
        }
    }

    @Provide
    Arbitrary<Command> writes() {
        return Arbitraries.of(workload.commands().stream().filter(command -> command.has(CommandFlag.WRITE)).toList());
    }

    private static void check(ScriptedServer server, ServerStep step, String context) {
        Map<String, String> atStart = server.data();
        CopyingFormat format = new CopyingFormat();
        Snapshot snapshot = new Snapshot(server.keyspace(), format);
        server.keyspace().guardBy(snapshot);
        server.take(step);
        while (!snapshot.isOver()) {
            snapshot.step();
        }
        Datasets.assertEqual("in a snapshot that starts just before " + step + context, format.dataset, atStart);
    }

    @Provide
    Arbitrary<List<ServerStep>> scripts() {
        return ServerStep.scripts(80, List.of(ServerStep.Event.TIME_PASSES, ServerStep.Event.ACTIVE_EXPIRY,
                ServerStep.of("PEXPIRE a 5000"), ServerStep.of("PEXPIRE b 100")));
    }

    /// Reads copies of the values at the end, as a snapshot does with large ones. So a copy must not change either.
    private static final class CopyingFormat implements SnapshotFormat {
        private record Copy(String key, Value value, long deadline) {
        }

        private final List<Copy> copies = new ArrayList<>();
        private final Map<String, String> dataset = new TreeMap<>();

        @Override
        public void begin(Sink sink) {
        }

        @Override
        public Pieces entry(int database, Bytes key, Value value, long deadline, Sink sink) {
            copies.add(new Copy(database + ":" + key, value.copy(), deadline));
            return Pieces.NONE;
        }

        @Override
        public void end(Sink sink) {
            for (Copy copy : copies) {
                dataset.merge(copy.key(), Datasets.describe(copy.value(), copy.deadline()), (_, _) -> "saved twice");
            }
        }
    }
}
