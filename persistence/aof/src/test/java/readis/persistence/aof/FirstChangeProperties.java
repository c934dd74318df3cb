package readis.persistence.aof;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;
import readis.laws.Law;
import readis.persistence.Datasets;
import readis.persistence.Sink;
import readis.persistence.SnapshotFormat;
import readis.persistence.snapshot.Snapshot;
import readis.protocol.Bytes;
import readis.storage.Value;

/// Only the first change of a key can spoil a snapshot, so a new snapshot starts before every step. This test is here
/// because it needs the commands of `expiration`.
class FirstChangeProperties {

    @Property(tries = 250)
    @Law("PER-40")
    void noCommandOrEventChangesARunningSnapshot(@ForAll("scripts") List<ServerStep> steps) {
        ScriptedServer server = new ScriptedServer();
        server.take(ServerStep.of("CONFIG SET appendonly no"));
        for (ServerStep step : steps) {
            Map<String, String> atStart = server.data();
            CopyingFormat format = new CopyingFormat();
            Snapshot snapshot = new Snapshot(server.keyspace(), format);
            server.keyspace().guardBy(snapshot);
            server.take(step);
            while (!snapshot.isOver()) {
                snapshot.step();
            }
            Datasets.assertEqual("in a snapshot that starts just before " + step, format.dataset, atStart);
        }
        Statistics.label("a key expires").collect(server.keyspace().deaths() > 0)
                .coverage(seen -> seen.check(true).percentage(share -> share > 5));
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
