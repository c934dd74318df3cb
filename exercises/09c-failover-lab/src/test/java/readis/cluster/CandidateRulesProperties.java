package readis.cluster;

import readis.kit.Task;

/// The rules of the page. What a stalled election logs is not one of them.
@Task(value = 4, only = {"aCandidateWinsExactlyWithAMajority", "aWinnerClaimsTheSlotsInTheEpochOfItsElection",
    "anElectionExpiresAfterTwoTimeouts", "aRetryStartsWithoutVotes", "votesToReplaceOneMasterDoNotReplaceAnother",
    "aReplicaWaitsASecondPerBetterSibling", "onlyAnEligibleReplicaAsks"})
class CandidateRulesProperties extends CandidateProperties {
}
