package readis.cluster;

/// The cluster's logical clock and this node's last vote: the counterparts of Raft's `currentTerm` and `votedFor`.
///
/// Both are durable (laws CLU-6 and CLU-11), and only CLUSTER RESET HARD lowers them. No other class writes them.
final class Epochs {

    private final Runnable onChange;
    private long current;
    private long lastVote;

    Epochs(Runnable onChange) {
        this.onChange = onChange;
    }

    /// The highest epoch that this node has seen.
    long current() {
        return current;
    }

    /// The latest epoch in which this node voted.
    long lastVote() {
        return lastVote;
    }

    /// Catches up with an epoch seen elsewhere.
    void observe(long epoch) {
        if (epoch > current) {
            set(epoch, lastVote);
        }
    }

    /// Starts a new epoch and returns it. At the largest `long`, the clock stops instead of overflowing.
    long increment() {
        observe(current + 1);
        return current;
    }

    void recordVote(long epoch) {
        set(current, epoch);
    }

    void reset() {
        set(0, 0);
    }

    private void set(long newCurrent, long newLastVote) {
        current = newCurrent;
        lastVote = newLastVote;
        onChange.run();
    }
}
