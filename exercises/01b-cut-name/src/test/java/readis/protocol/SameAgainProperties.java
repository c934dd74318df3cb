package readis.protocol;

import readis.kit.Task;

/// Law PRO-1 on your decoder: requests survive a round trip.
@Task(value = 2, only = "requestsSurviveTheWire")
class SameAgainProperties extends RoundTripProperties {
}
