package readis.cluster;

import java.util.Set;
import java.util.TreeSet;

/// The state of a replica's election. Each forward transition is a method of the state that it leaves, so an illegal one,
/// such as counting a vote that was never requested, does not compile.
///
///     Idle --master failed--> Scheduled --delay over--> Candidate --majority--> Idle, as a master
///                                 ^------retry time over-----'
sealed interface ElectionState {

    /// No election is planned.
    record Idle() implements ElectionState {
    }

    /// An attempt to replace one particular master.
    sealed interface Attempt extends ElectionState {

        ClusterNode master();

        /// When votes are due to be requested, in Unix ms. The timeout and the retry time count from here.
        long start();
    }

    /// Waiting for its turn.
    ///
    /// @param rank how many replicas of the same master have a higher replication offset
    record Scheduled(ClusterNode master, long start, int rank) implements Attempt {

        Scheduled postponed(long delay, int newRank) {
            return new Scheduled(master, start + delay, newRank);
        }

        Candidate requestingVotes(long epoch) {
            return new Candidate(master, start, epoch, Set.of());
        }
    }

    /// Has requested votes in `epoch`.
    ///
    /// @param votes the IDs of the masters that have granted theirs
    record Candidate(ClusterNode master, long start, long epoch, Set<String> votes) implements Attempt {

        Candidate withVote(String voter) {
            Set<String> all = new TreeSet<>(votes);
            all.add(voter);
            return new Candidate(master, start, epoch, all);
        }
    }
}
