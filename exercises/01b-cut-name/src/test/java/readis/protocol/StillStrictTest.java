package readis.protocol;

import readis.kit.Task;

/// The reference's examples on your decoder: it accepts and rejects the same input, with Redis's error messages.
@Task(2)
class StillStrictTest extends RequestDecoderTest {
}
