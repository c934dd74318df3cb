package readis.server.nodes;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Lets a tool clean up after Ctrl-C or SIGTERM: print its results, stop its servers and delete their files.
///
/// The JVM exits as soon as its shutdown hooks finish. So the hook interrupts the tool's thread, terminates the child
/// processes that it may be waiting for, and waits until it has unwound.
public final class Interruption implements AutoCloseable {

    private static final long LONGEST_WAIT_SECONDS = 15;

    private final Thread owner = Thread.currentThread();
    private final CountDownLatch unwound = new CountDownLatch(1);
    private volatile boolean happened;

    /// Registers the calling thread for interruption.
    public Interruption() {
        Runtime.getRuntime().addShutdownHook(new Thread(this::await));
    }

    private void await() {
        if (unwound.getCount() > 0) {
            happened = true;
            owner.interrupt();
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroy);
            try {
                unwound.await(LONGEST_WAIT_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException impossible) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// Whether a signal has arrived. Later I/O errors are its consequence and should not be reported.
    public boolean happened() {
        return happened;
    }

    @Override
    public void close() {
        unwound.countDown();
    }
}
