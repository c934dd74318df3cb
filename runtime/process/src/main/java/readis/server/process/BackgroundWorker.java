package readis.server.process;

import readis.persistence.Background;

/// The port for background work. Subsystems see only [Background]; the event loop also controls the worker's life cycle and
/// when results arrive.
public interface BackgroundWorker extends Background, AutoCloseable {

    /// Called before the first round.
    ///
    /// @param wakeLoop to be called, from any thread, when there is a result to deliver
    void start(Runnable wakeLoop);

    /// Runs the callbacks of completed work. Called on the command thread, once per round.
    void deliver();

    /// Waits for pending work, but not indefinitely.
    @Override
    void close();
}
