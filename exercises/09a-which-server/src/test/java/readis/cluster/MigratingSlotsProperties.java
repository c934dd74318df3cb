package readis.cluster;

import readis.kit.Task;

/// Law CLU-3 on your classes: slots migrate while clients start at any node.
@Task(value = 3, only = "aMovingSlotLosesNoKeyAndShowsNoneTwice")
class MigratingSlotsProperties extends ClusterProperties {
}
