package readis.server;

import java.time.InstantSource;
import java.util.random.RandomGenerator;
import readis.persistence.Disk;
import readis.server.info.JvmMetrics;
import readis.server.info.ProcessMetrics;
import readis.server.network.NioTransport;
import readis.server.network.Transport;
import readis.server.process.BackgroundThread;
import readis.server.process.BackgroundWorker;
import readis.server.process.SystemTime;
import readis.server.process.TimeSource;

/// The five *ports* through which everything nondeterministic reaches a [Server]. Given the same behaviour of its ports, a
/// server does the same thing, so a test can run whole servers from a seed. Each server needs its own transport and worker.
///
/// @param random the source of IDs, hash seeds and passwords: cryptographically strong outside tests
/// @param process the heap and CPU figures, which a simulation replaces with constants
public record Environment(TimeSource clock, RandomGenerator random, Transport transport, Disk disk,
        BackgroundWorker background, ProcessMetrics process) {

    /// Real sockets, a real background thread and the system's monotonic clock.
    public static Environment system(InstantSource wallClock, RandomGenerator random, Disk disk) {
        return system(wallClock, random, disk, new JvmMetrics(true));
    }

    static Environment system(InstantSource wallClock, RandomGenerator random, Disk disk, ProcessMetrics process) {
        return new Environment(new SystemTime(wallClock), random, new NioTransport(), disk, new BackgroundThread(), process);
    }
}
