package readis.cluster;

import readis.kit.Task;

/// Law CLU-12 on your class: a master that restarts remembers its vote.
@Task(value = 2, only = "aRestartDoesNotFreeAVote")
class SavedVoteProperties extends VotingProperties {
}
