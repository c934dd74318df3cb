package readis.cluster;

import readis.kit.Task;

/// Law CLU-12 on your class: the cooldown still applies to requests that are not forced.
@Task(value = 3, only = "aVoterWaitsTwoTimeoutsPerFailedMaster")
class CooldownProperties extends VotingProperties {
}
