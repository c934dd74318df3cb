package readis.sentinel;

import java.util.stream.Stream;

/// Elects the sentinel that may fail over a master: at most one per epoch (law SEN-1).
///
/// A sentinel has one vote per master and epoch. It grants the vote to the first candidate that asks and saves it before
/// replying. A candidate needs a majority of all known sentinels, reachable or not, and at least the quorum. Any two
/// majorities share a voter, so two candidates cannot both win. This is Raft's election without the log comparison.
///
/// Differs from Redis in: all votes that elect a leader come from one epoch. Redis adds the candidate's own vote in the
/// epoch in which it started to its peers' votes in the current epoch.
final class LeaderElection {

    private final SentinelState state;

    LeaderElection(SentinelState state) {
        this.state = state;
    }

    /// Handles a peer's vote request. Returns this sentinel's latest vote, whether or not the request was granted.
    Vote requestVote(MonitoredMaster master, long epoch, String candidate) {
        vote(master, epoch, candidate);
        state.durable.commit();
        return master.durable.vote();
    }

    /// Votes for `candidate` unless the epoch is stale or its vote is already cast (Redis: `sentinelVoteLeader`).
    void vote(MonitoredMaster master, long epoch, String candidate) {
        state.observeEpoch(master, epoch);
        boolean isCurrent = epoch == state.durable.currentEpoch();
        boolean hasVoted = master.durable.vote().epoch() >= epoch;
        if (isCurrent && !hasVoted) {
            state.durable.setVote(master, new Vote(candidate, epoch));
            state.masterEvent("+vote-for-leader", master, candidate + " " + epoch);
            if (!candidate.equals(state.durable.id())) {
                // Give the candidate time to finish before competing with it.
                master.failover.startedAt = state.now() + state.jitter();
            }
        }
    }

    /// Whether this sentinel has enough votes in `epoch`, its own included (Redis: `sentinelGetLeader`).
    boolean isWon(MonitoredMaster master, long epoch) {
        Vote forMe = new Vote(state.durable.id(), epoch);
        long votes = Stream.concat(Stream.of(master.durable.vote()), master.sentinels().stream().map(peer -> peer.vote))
                .filter(forMe::equals).count();
        return votes >= majority(master) && votes >= master.quorum;
    }

    static int majority(MonitoredMaster master) {
        int voters = master.sentinels().size() + 1;
        return voters / 2 + 1;
    }
}
