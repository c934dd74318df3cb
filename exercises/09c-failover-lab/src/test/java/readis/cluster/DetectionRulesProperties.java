package readis.cluster;

import readis.kit.Task;

@Task(3)
class DetectionRulesProperties extends FailureDetectionProperties {
}
