package readis.cluster;

import readis.kit.Task;

@Task(5)
class VoterRulesProperties extends VotingProperties {
}
