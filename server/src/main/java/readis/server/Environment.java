package readis.server;

import java.time.InstantSource;
import java.util.random.RandomGenerator;
import readis.persistence.Disk;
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
/// @param watchesHeap whether the server reacts to the JVM's heap size and garbage collector; false in a simulation
public record Environment(TimeSource clock, RandomGenerator random, Transport transport, Disk disk,
        BackgroundWorker background, boolean watchesHeap) {

    /// Real sockets, a real background thread and the system's monotonic clock.
    public static Environment system(InstantSource wallClock, RandomGenerator random, Disk disk) {
        return new Environment(new SystemTime(wallClock), random, new NioTransport(), disk, new BackgroundThread(), true);
    }

    /// The heap size in bytes, which bounds the memory of client buffers.
    long heapLimit() {
        return watchesHeap ? Runtime.getRuntime().maxMemory() : Long.MAX_VALUE;
    }
}
