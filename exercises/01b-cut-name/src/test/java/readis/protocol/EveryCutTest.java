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
        throw new UnsupportedOperationException("01b task 3: A test against related bugs");
    }
}
