package readis.server.process;

import java.lang.reflect.Proxy;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Queues SIGTERM and SIGINT for the command thread (Redis: `sigShutdownHandler`). SIGHUP, sent when a terminal closes, is
/// ignored.
///
/// A shutdown hook would not do: it cannot cancel the exit, and a server that cannot save its data must keep running.
/// `sun.misc.Signal` is in every JDK, but causes a compiler warning that cannot be suppressed, hence the reflection.
public final class Signals {

    private static final Log LOG = Log.of(Signals.class);

    /// The signals that end the server.
    public enum Kind { TERM, INT }

    private final Queue<Kind> received = new ConcurrentLinkedQueue<>();
    private final Runnable wake;

    /// @param wake wakes the command thread; called on the JVM's signal thread
    public Signals(Runnable wake) {
        this.wake = wake;
    }

    /// Installs the handlers. If the JVM reserves the signals, its default handling remains.
    public void listen() {
        try {
            for (Kind kind : Kind.values()) {
                handle(kind.name(), () -> receive(kind));
            }
            handle("HUP", () -> { });
        } catch (ReflectiveOperationException | RuntimeException kept) {
            LOG.verbose("Cannot install signal handlers, using the JVM's defaults: {}", kept.toString());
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

    /// Removes and returns the oldest signal.
    public Kind take() {
        return received.remove();
    }
}
