package readis.cluster;

import readis.kit.Task;

@Task(4)
class CandidateRulesProperties extends CandidateProperties {
}
