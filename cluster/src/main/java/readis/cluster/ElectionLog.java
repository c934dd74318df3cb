package readis.cluster;

/// Logs why an overdue failover has not happened: when the reason changes, and every ten seconds after that (Redis:
/// `clusterLogCantFailover`).
final class ElectionLog {

    private static final long GRACE_MS = 5000;
    private static final long REPETITION_MS = 10_000;

    enum Reason {
        NONE(""),
        DATA_AGE("Disconnected from master for longer than allowed. Please check the 'cluster-replica-validity-factor' "
                + "configuration option."),
        NOT_SYNCED("The replication link has not been up since joining this shard. Restart the master, or risk losing its "
                + "data with CLUSTER FAILOVER FORCE."),
        WAITING_DELAY("Waiting the delay before I can start a new failover."),
        EXPIRED("Failover attempt expired."),
        WAITING_VOTES("Waiting for votes, but majority still not reached.");

        private final String text;

        Reason(String text) {
            this.text = text;
        }
    }

    private final ClusterContext cluster;
    private Reason last = Reason.NONE;
    private long loggedAt;

    ElectionLog(ClusterContext cluster) {
        this.cluster = cluster;
    }

    void clear() {
        last = Reason.NONE;
    }

    void stalled(Reason reason, ElectionState state) {
        long now = cluster.now();
        if (reason == last && now - loggedAt < REPETITION_MS) {
            return;
        }
        last = reason;
        boolean isRecent = cluster.myself().master().filter(master -> master.is(NodeFlag.FAIL)
                && now - master.failedSince < cluster.nodeTimeout() + GRACE_MS).isPresent();
        if (isRecent) {
            return;
        }
        loggedAt = now;
        cluster.notices().notice("Currently unable to failover: " + reason.text);
        if (reason == Reason.WAITING_VOTES || reason == Reason.EXPIRED) {
            int votes = state instanceof ElectionState.Candidate candidate ? candidate.votes().size() : 0;
            cluster.notices().notice("Needed quorum: %s. Number of votes received so far: %s"
                    .formatted(cluster.map().majority(), votes));
        }
    }
}
