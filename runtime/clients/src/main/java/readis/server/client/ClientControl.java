package readis.server.client;

import readis.server.process.LoopClock;

/// What replication, the cluster and the event loop can do to clients from outside a command: find them, pause them and
/// unblock them.
public record ClientControl(Clients clients, ClientPause pause, ClientUnblocker unblocker) {

    /// Pauses or resumes everything that would advance the replication offset, for a failover.
    public void holdWrites(boolean wanted) {
        pause.holdWrites(ClientPause.Holder.FAILOVER, wanted);
    }

    /// Resumes the clients whose pause has ended or whose blocking command has timed out.
    public void resume(LoopClock clock) {
        pause.release().forEach(id -> clients.find(id).ifPresent(client -> client.connection().resume()));
        if (unblocker.isNeeded()) {
            clock.refresh();
            unblocker.timeOut(clock.millis());
        }
    }
}
