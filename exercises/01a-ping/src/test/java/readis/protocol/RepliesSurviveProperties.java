package readis.protocol;

import readis.kit.Task;

/// Law PRO-1 on your encoder: a client decodes the reply that was encoded.
@Task(value = 1, only = {"repliesOfItsTypesSurviveResp2", "repliesOfEveryTypeSurviveResp3"})
class RepliesSurviveProperties extends RoundTripProperties {
}
