package readis.server.nodes;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Lets a measurement that is stopped, by Ctrl-C or a signal, end in order: it shows what it has, ends its servers and
/// removes their files.
///
/// A signal ends a JVM as soon as the hooks are through, whatever its threads do. So a hook ends what the measuring thread
/// waits for, interrupts it, and waits until it has unwound.
public final class Interruption implements AutoCloseable {

    private static final long LONGEST_WAIT_SECONDS = 15;

    private final Thread measuring = Thread.currentThread();
    private final CountDownLatch unwound = new CountDownLatch(1);
    private volatile boolean happened;

    /// The thread that calls this is the one that measures.
    public Interruption() {
        Runtime.getRuntime().addShutdownHook(new Thread(this::await));
    }

    private void await() {
        if (unwound.getCount() > 0) {
            happened = true;
            measuring.interrupt();
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroy);
            try {
                unwound.await(LONGEST_WAIT_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException impossible) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// Whether the measurement was stopped: errors that follow say nothing.
    public boolean happened() {
        return happened;
    }

    @Override
    public void close() {
        unwound.countDown();
    }
}
