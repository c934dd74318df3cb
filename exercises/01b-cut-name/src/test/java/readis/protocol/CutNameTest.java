package readis.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A regression test for the bug report.
class CutNameTest {

    /// Feeds the chunks to a new decoder in order and returns the decoded requests.
    private static List<Request> heard(String... pieces) {
        List<ByteBuffer> wire = Arrays.stream(pieces).map(Wire::bytes).map(ByteBuffer::wrap).toList();
        return Wire.hear(Wire.requestDecoder(), wire).values();
    }

    /// Splits the input at an offset that triggers the bug, and expects the original requests.
    @Test
    void aNameMayBeCutFromItsLineEnd() {
        throw new UnsupportedOperationException("01b task 1: The report becomes a test");
    }
}
