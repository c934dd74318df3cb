package readis.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.kit.Task;

/// The fix must keep the optimization of Friday's patch.
@Task(2)
class StillFastTest {

    @ParameterizedTest
    @ValueSource(strings = {"*2\r\n$3\r\nGET\r\n$1\r\na\r\n", "*1\r\n$4\r\nPING\r\n"})
    void noNewStringIsMadeOfANameThatCameBefore(String request) {
        byte[] wire = Wire.bytes(request);
        Wire.Decoder<Request> decoder = Wire.requestDecoder();
        List<Request> requests = Wire.hear(decoder, List.of(ByteBuffer.wrap(wire), ByteBuffer.wrap(wire))).values();
        assertThat(requests).hasSize(2);
        assertThat(requests.getLast().words().getFirst()).isSameAs(requests.getFirst().words().getFirst());
    }
}
