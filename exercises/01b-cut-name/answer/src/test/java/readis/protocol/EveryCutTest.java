package readis.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/// One sequence of requests, split in two at every offset.
class EveryCutTest {

    /// Encodes the requests and concatenates them.
    private static byte[] wireOf(List<Request> requests) {
        ByteArrayOutputStream wire = new ByteArrayOutputStream();
        requests.forEach(request -> wire.writeBytes(Wire.encode(request)));
        return wire.toByteArray();
    }

    /// Decodes `wire` as two chunks, the first of which has `cut` bytes.
    private static List<Request> heardInTwo(byte[] wire, int cut) {
        return Wire.hear(Wire.requestDecoder(), List.of(ByteBuffer.wrap(Arrays.copyOfRange(wire, 0, cut)),
                ByteBuffer.wrap(Arrays.copyOfRange(wire, cut, wire.length)))).values();
    }

    /// Every split must decode to the same requests. Choose requests that cover all paths through the decoder.
    @Test
    void twoPiecesMakeTheSameRequests() {
        List<Request> requests = List.of(Request.of("SET", "k", "v"), Request.of("GET", "k"), Request.of("GET", "k"));
        byte[] wire = wireOf(requests);
        for (int cut = 1; cut < wire.length; cut++) {
            assertThat(heardInTwo(wire, cut)).as("cut after %d bytes", cut).isEqualTo(requests);
        }
    }
}
