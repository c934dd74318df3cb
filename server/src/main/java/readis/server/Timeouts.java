package readis.server;

import readis.cluster.ClusterBus;
import readis.persistence.aof.AppendOnlyLog;
import readis.replication.Replication;
import readis.server.client.ClientPause;
import readis.server.process.LoopClock;
import readis.server.shutdown.Shutdown;
import readis.storage.BlockedClients;

/// The timers that clients wait for. As in Redis they run on the wall clock, so a test that sets that clock back would
/// prolong them all.
///
/// Owned by the command thread.
record Timeouts(LoopClock clock, BlockedClients blocked, ClientPause pause, AppendOnlyLog aof, Replication replication,
        ClusterBus bus, Shutdown shutdown) {

    /// The wall clock has just jumped by `millis`. After a jump back, each timer has the time left that it had before. A
    /// jump adds nothing to the lag of a replica, because it had no chance to report meanwhile.
    void followJump(long millis) {
        clock.refresh();
        replication.replicas().shiftLastReceived(millis);
        if (millis < 0) {
            blocked.shiftDeadlines(millis);
            pause.shiftEnd(millis);
            aof.shiftLastSync(millis);
            replication.shiftFailoverDeadline(millis);
            bus.shiftFailoverDeadline(millis);
            shutdown.shiftDeadline(millis);
        }
    }
}
