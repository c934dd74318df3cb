package readis.scripting;

import readis.kit.Task;

@Task(value = 3, only = "whatGoesInComesOut")
class RoundTripProperties extends ConversionProperties {
}
