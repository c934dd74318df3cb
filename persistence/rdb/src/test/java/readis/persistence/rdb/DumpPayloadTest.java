package readis.persistence.rdb;

import static org.assertj.core.api.Assertions.assertThat;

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
        assertThat(DumpPayload.open(sealed(ValueWriter.NEWEST))).isPresent();
        assertThat(DumpPayload.open(sealed(ValueWriter.NEWEST + 1))).isEmpty();
        assertThat(DumpPayload.open(sealed(256))).isEmpty();
    }
}
