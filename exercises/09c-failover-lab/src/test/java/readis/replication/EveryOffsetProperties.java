package readis.replication;

import readis.kit.Task;

@Task(2)
class EveryOffsetProperties extends PsyncProperties {
}
