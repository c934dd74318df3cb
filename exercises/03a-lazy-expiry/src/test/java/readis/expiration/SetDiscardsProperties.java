package readis.expiration;

import readis.kit.Task;

/// Law EXP-2 on your database: after SET a key has no deadline, whatever ran before.
@Task(value = 5, only = "setDiscardsAnyEarlierDeadline")
class SetDiscardsProperties extends DeadlineProperties {
}
