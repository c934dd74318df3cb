package readis.server;

import readis.cluster.Cluster;
import readis.server.execution.CommandExecutor;
import readis.server.network.ClientConnections;
import readis.server.network.EventLoop;
import readis.server.persistence.ServerPersistence;
import readis.server.process.CommandThreadQueue;
import readis.server.shutdown.Shutdown;

/// The reduced round of the event loop that runs in the middle of a slow script; see `EventsWhileBlocked`. Unlike a full
/// round of [ServerLoop] it does no periodic or background work, which could change the data under the script.
record NestedRound(EventLoop loop, ClientConnections connections, CommandThreadQueue adminQueue, CommandExecutor executor,
        ServerPersistence files, Cluster cluster, Shutdown shutdown) {

    /// Serves the clients that are ready. Returns true if the server is to stop.
    boolean run() {
        executor.chooseGates();
        loop.serveNested();
        adminQueue.run();
        files.flush();
        cluster.flush();
        connections.sendReplies();
        return shutdown.isEnding();
    }
}
