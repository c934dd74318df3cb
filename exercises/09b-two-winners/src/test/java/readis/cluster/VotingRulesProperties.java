package readis.cluster;

import readis.kit.Task;

/// Law CLU-12 on your class: every valid request is granted, and no other.
@Task(value = 3, only = "aVoteIsGrantedExactlyWhenEveryRuleAllowsIt")
class VotingRulesProperties extends VotingProperties {
}
