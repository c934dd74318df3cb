package readis.server.process;

import java.lang.reflect.Proxy;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// SIGTERM and SIGINT, which ask the process to end: they wait here until the command thread looks (Redis:
/// `sigShutdownHandler`). SIGHUP, which comes when a terminal closes, is ignored.
///
/// Java's own way, a shutdown hook, is of no use for them: once it runs nothing can stop the end any more, and a server
/// that cannot save its data must stay. What is used instead is in every JDK, but no part of Java; the compiler warns of
/// it whatever one says, hence the reflection.
///
/// Filled by the JVM's own thread, emptied by the command thread.
public final class Signals {

    private static final Log LOG = Log.of(Signals.class);

    /// The signals that end the server.
    public enum Kind { TERM, INT }

    private final Queue<Kind> received = new ConcurrentLinkedQueue<>();
    private final Runnable wake;

    /// @param wake tells the command thread that a signal has come
    public Signals(Runnable wake) {
        this.wake = wake;
    }

    /// Listens to the system from now on. Where a JVM keeps the signals for itself, they end it as it sees fit.
    public void listen() {
        try {
            for (Kind kind : Kind.values()) {
                handle(kind.name(), () -> receive(kind));
            }
            handle("HUP", () -> { });
        } catch (ReflectiveOperationException | RuntimeException kept) {
            LOG.verbose("Signals are left to the JVM: {}", kept.toString());
        }
    }

    private static void handle(String name, Runnable action) throws ReflectiveOperationException {
        Class<?> signal = Class.forName("sun.misc.Signal");
        Class<?> handler = Class.forName("sun.misc.SignalHandler");
        Object ours = Proxy.newProxyInstance(Signals.class.getClassLoader(), new Class<?>[] {handler}, (_, _, _) -> {
            action.run();
            return null;
        });
        Object caught = signal.getConstructor(String.class).newInstance(name);
        signal.getMethod("handle", signal, handler).invoke(null, caught, ours);
    }

    /// A second SIGINT means that the user does not want to wait.
    void receive(Kind kind) {
        if (kind == Kind.INT && !received.isEmpty()) {
            LOG.warning("You insist... exiting now.");
            Runtime.getRuntime().halt(1);
        }
        LOG.warning("Received SIG{} scheduling shutdown...", kind);
        received.add(kind);
        wake.run();
    }

    public boolean isPending() {
        return !received.isEmpty();
    }

    /// The signal that came first, which is forgotten.
    public Kind take() {
        return received.remove();
    }
}
