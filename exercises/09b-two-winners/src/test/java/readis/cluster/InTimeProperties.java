package readis.cluster;

import readis.kit.Task;

/// Law CLU-9 on your class: a crashed master is replaced automatically.
@Task(value = 3, only = "aReplicaReplacesItsMasterInTime")
class InTimeProperties extends BusProperties {
}
