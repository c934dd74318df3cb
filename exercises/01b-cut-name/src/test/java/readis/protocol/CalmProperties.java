package readis.protocol;

import readis.kit.Task;

/// Law PRO-5 on your decoder: no input makes it throw.
@Task(value = 2, only = "requestDecoderStaysCalm")
class CalmProperties extends NoiseProperties {
}
