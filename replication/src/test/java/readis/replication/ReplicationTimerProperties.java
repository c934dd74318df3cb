package readis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.BooleanSupplier;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

/// Each timer of replication fires when its setting says, also if that is changed at run time (Redis: `replicationCron`).
class ReplicationTimerProperties {

    private static final int NEVER = 20;

    /// CLUSTER FAILOVER freezes the master's offset, so that neither a PING nor a GETACK may be sent.
    @Property
    void aMasterPingsOncePerPeriod(@ForAll @IntRange(min = 1, max = 4) int period, @ForAll boolean isFrozen) {
        ScriptedServer master = new ScriptedServer().withReplica(1);
        master.set("repl-ping-replica-period " + period);
        master.isClusterFailover = isFrozen;
        master.passSeconds(12);
        master.replication.replicas().requestAcks();
        String stream = ScriptedServer.resp("PING").repeat(12 / period) + ScriptedServer.resp("REPLCONF GETACK *");
        assertThat(master.read(1)).isEqualTo(isFrozen ? "" : stream);
    }

    @Property
    void bothSidesCloseALinkThatIsSilentForLongerThanTheTimeout(@ForAll @IntRange(min = 1, max = 4) int timeout) {
        ScriptedServer master = new ScriptedServer().withReplica(1);
        master.set("repl-timeout " + timeout);
        assertThat(secondsUntil(master, () -> master.info("connected_slaves").equals("0"))).isEqualTo(timeout + 1);

        ScriptedServer replica = new ScriptedServer().synced();
        replica.set("repl-timeout " + timeout);
        assertThat(secondsUntil(replica, () -> replica.info("master_link_status").equals("down"))).isEqualTo(timeout + 1);
    }

    /// The time counts from the moment when the last replica left.
    @Property
    void theBacklogAndTheIdExpireTogether(@ForAll("ttls") long ttl) {
        ScriptedServer master = new ScriptedServer().withReplica(1);
        String id = master.info("master_replid");
        master.set("repl-backlog-ttl " + ttl);
        master.passSeconds(5);
        master.replication.forget(master.session(1));
        boolean isKept = ttl == 0 || ttl >= NEVER;
        assertThat(secondsUntil(master, () -> master.info("repl_backlog_active").equals("0")))
                .isEqualTo(isKept ? NEVER : ttl + 1);
        assertThat(master.info("master_replid").equals(id)).as("the ID is kept").isEqualTo(isKept);
    }

    @Provide
    Arbitrary<Long> ttls() {
        return Arbitraries.of(0L, 1L, 3L, Long.MAX_VALUE);
    }

    /// Two replicas wait, and get a newline per second meanwhile. A snapshot to a file is not delayed.
    @Property
    void aDisklessSyncWaitsForTheDelayOrEnoughReplicas(@ForAll boolean isDiskless, @ForAll @IntRange(max = 3) int delay,
            @ForAll @IntRange(max = 3) int enoughReplicas) {
        ScriptedServer master = new ScriptedServer("repl-diskless-sync " + (isDiskless ? "yes" : "no"),
                "repl-diskless-sync-delay " + delay, "repl-diskless-sync-max-replicas " + enoughReplicas);
        master.askFullSync(1);
        master.askFullSync(2);
        int longestWait = isDiskless ? delay : 0;
        int seconds = enoughReplicas == 1 || enoughReplicas == 2 ? Math.min(longestWait, 1) : longestWait;
        assertThat(secondsUntil(master, () -> !master.actions.isEmpty())).isEqualTo(seconds);
        assertThat(master.actions).containsOnly(new ReplicationAction.BeginSnapshot(isDiskless, SnapshotFilter.ALL));
        assertThat(master.read(1)).isEqualTo("\n".repeat(seconds));
    }

    private static int secondsUntil(ScriptedServer server, BooleanSupplier condition) {
        int seconds = 0;
        while (seconds < NEVER && !condition.getAsBoolean()) {
            server.passSeconds(1);
            seconds++;
        }
        return seconds;
    }
}
