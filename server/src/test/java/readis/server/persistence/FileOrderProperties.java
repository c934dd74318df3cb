package readis.server.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;
import readis.laws.Law;
import readis.persistence.LosingDisk;
import readis.persistence.UnrecoverableException;
import readis.server.SteppedServer;

/// Switching between the snapshot and the AOF loses no write.
class FileOrderProperties {

    private static final String RESTART = "restart with appendonly ";

    /// After a refusal, the other setting must serve the value, so refusing every start does not pass.
    @Property(tries = 150)
    @Law("SRV-52")
    void aStartServesTheLastValueOrIsRefused(@ForAll("steps") List<String> steps) throws IOException {
        SteppedServer server = SteppedServer.started();
        int acknowledged = 0;
        boolean wasRefused = false;
        for (String step : steps) {
            if (step.startsWith(RESTART)) {
                stop(server);
                LosingDisk disk = server.machine.kill();
                boolean usesAof = step.endsWith("yes");
                Optional<SteppedServer> started = start(disk, usesAof);
                wasRefused |= started.isEmpty();
                server = started.or(() -> start(disk, !usesAof)).orElseThrow();
                assertThat(server.data().getOrDefault("0:k", "0")).isEqualTo(String.valueOf(acknowledged));
            } else {
                server.run(step.split("; "));
                acknowledged += step.contains("INCR") ? 1 : 0;
            }
        }
        Statistics.collect(wasRefused);
        Statistics.coverage(coverage -> coverage.check(true).count(count -> count >= 5));
    }

    @Provide
    Arbitrary<List<String>> steps() {
        return Arbitraries.of("INCR k", "INCR k; GET k", RESTART + "yes", RESTART + "no", "CONFIG SET appendonly yes",
                "CONFIG SET appendonly no", "MULTI; CONFIG SET appendonly yes; INCR k; EXEC", "SAVE", "BGSAVE",
                "BGREWRITEAOF").list().ofMinSize(4).ofMaxSize(16);
    }

    /// SHUTDOWN fails while the AOF's first base is being written.
    private static void stop(SteppedServer server) throws IOException {
        while (server.files.isWritingFirstAof()) {
            server.round();
        }
        server.run("SHUTDOWN");
        assertThat(server.shutdown.isStopping()).isTrue();
        server.loop().end();
    }

    private static Optional<SteppedServer> start(LosingDisk disk, boolean usesAof) {
        try {
            return Optional.of(SteppedServer.on(disk, usesAof ? "appendonly yes" : "appendonly no"));
        } catch (UnrecoverableException refused) {
            return Optional.empty();
        }
    }
}
