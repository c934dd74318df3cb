package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.Errors;
import readis.seed.Seed;
import readis.workload.Workload;

/// Every command of the table, on a server that is above the ceiling whatever it holds.
class HeapCeilingProperties {

    private static final int SESSIONS = 12;
    private static final int REQUESTS = 8;

    private final SmallHeap full = new SmallHeap(0);
    /// One key is longer than the others, so that a renamed key can grow. The first PFCOUNT of a value may add a few bytes.
    private final Workload workload = Workload.of(full.server.table()).with(":key = a, a, a, b, b, c, (k){30}")
            .without(command -> command.name().equals("pfcount"));

    @Provide
    Arbitrary<String> commands() {
        return Arbitraries.of(workload.commands().stream().map(Command::fullName).toList());
    }

    @Property(generation = GenerationMode.EXHAUSTIVE, tries = 1000)
    @Law("SRV-84")
    void noCommandAddsData(@ForAll("commands") String name) {
        Command command = workload.commands().stream().filter(row -> row.fullName().equals(name)).findFirst().orElseThrow();
        RandomGenerator random = new SplittableRandom(Seed.random().nextLong());
        List<String> topics = workload.topics(command);
        for (int session = 0; session < SESSIONS; session++) {
            String topic = topics.get(session % topics.size());
            fill(topic, random);
            for (int i = 0; i < REQUESTS; i++) {
                Request request = workload.request(command, topic, random);
                long before = full.server.keyspace().weight();
                full.ask(request);
                assertThat(full.server.keyspace().weight()).as("the bytes after %s", request).isLessThanOrEqualTo(before);
            }
        }
    }

    /// Replays the setup of `topic` and some of its writes, none of which may be refused.
    private void fill(String topic, RandomGenerator random) {
        full.replay(Request.of("FLUSHALL"));
        workload.setup(topic, random).forEach(this::replay);
        for (int i = 0; i < REQUESTS; i++) {
            Request request = workload.request(topic, random);
            if (!full.server.table().find(request).orElseThrow().has(CommandFlag.BLOCKING)) {
                replay(request);
            }
        }
    }

    private void replay(Request request) {
        assertThat(full.replay(request)).as("the replay of %s", request).isNotEqualTo(Errors.HEAP_FULL);
    }
}
