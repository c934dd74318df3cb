package readis.persistence.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import readis.persistence.Sink;
import readis.protocol.Bytes;

class DumpPayloadTest {

    private static Bytes sealed(int version) {
        Sink sink = new Sink();
        sink.write(Bytes.of("content"));
        return DumpPayload.seal(version, sink);
    }

    @Test
    void whatALaterVersionHasSealedStaysClosed() {
        assertThat(IntStream.rangeClosed(11, 256).filter(version -> DumpPayload.open(sealed(version)).isPresent()))
                .containsExactly(11, 12, 13, 14, 80);
    }
}
