package readis.server.admin;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;

/// Runs each HTTP request on its own thread, and bounds their number.
///
/// At the limit, the oldest request is aborted instead of the new one being refused. Otherwise clients that stall in the
/// middle of a request would lock out the health check. Interrupting a thread closes the connection on which it waits.
final class RequestThreads implements Executor {

    private final ThreadFactory factory;
    private final int limit;
    private final SequencedSet<Thread> running = new LinkedHashSet<>();

    RequestThreads(ThreadFactory factory, int limit) {
        this.factory = factory;
        this.limit = limit;
    }

    @Override
    public synchronized void execute(Runnable request) {
        if (running.size() == limit) {
            running.removeFirst().interrupt();
        }
        running.add(factory.newThread(() -> run(request)));
        running.getLast().start();
    }

    private void run(Runnable request) {
        try {
            request.run();
        } finally {
            synchronized (this) {
                running.remove(Thread.currentThread());
            }
        }
    }

    synchronized void abortAll() {
        running.forEach(Thread::interrupt);
    }
}
