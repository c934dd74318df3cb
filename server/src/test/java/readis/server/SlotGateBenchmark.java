package readis.server;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import readis.cluster.HashSlot;
import readis.cluster.SlotGates;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Gate;
import readis.protocol.command.Session;
import readis.seed.Seed;
import readis.server.config.ConfigurationLine;
import readis.storage.HandClock;

/// The cost of the slot check, on a standalone server and on a node that owns all slots.
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(value = 2, jvmArgs = {"-XX:+UseG1GC", "-XX:G1HeapRegionSize=2m", "-XX:+UseCompactObjectHeaders", "-Xmn28m",
        "-XX:SurvivorRatio=5"})
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
public class SlotGateBenchmark {

    private static final String NODES = "%s :6379@16379 myself,master - 0 0 1 connected 0-16383".formatted("a".repeat(40));
    private static final int SECONDS_UNTIL_UP = 10;

    private final HandClock clock = new HandClock();
    private final Server alone = new Server(clock, Seed.random());
    private final Server node = new Server(clock, Seed.random());
    private final SlotGates closed = alone.cluster().module().gates();
    private final SlotGates open = node.cluster().module().gates();
    private final Session session = node.newSession();
    private final Request get = Request.of("GET", "key:000000000001");
    private final Command getting = node.table().find(get).orElseThrow();

    /// Makes one of the servers a node whose cluster is up.
    @Setup
    public void join() throws IOException {
        String folder = Files.createTempDirectory("node").toString();
        node.configuration().load(ConfigurationLine.ofArguments(List.of("--dir", folder, "--cluster-enabled", "yes")));
        node.cluster().module().begin(NODES);
        for (int second = 0; second < SECONDS_UNTIL_UP; second++) {
            clock.advance(Duration.ofSeconds(1));
            node.tick();
        }
        if (!open.check(session, getting, get).equals(Gate.Verdict.PASS)) {
            throw new IllegalStateException("the cluster is not up");
        }
    }

    @Benchmark
    public Gate.Verdict off() {
        return closed.check(session, getting, get);
    }

    @Benchmark
    public Gate.Verdict on() {
        return open.check(session, getting, get);
    }

    /// The arithmetic alone.
    @Benchmark
    public int hash() {
        return HashSlot.of(get.word(1));
    }
}
