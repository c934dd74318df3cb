package readis.persistence.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import readis.persistence.Sink;
import readis.protocol.Bytes;

class DumpPayloadTest {

    /// The list `a b`, as Redis 8.8 sends it during CLUSTER MIGRATION IMPORT, and the same with the version of Redis 7.2.
    @Test
    void onlyANewerPayloadMayOmitItsChecksum() {
        String list = "1201020d0d0000000200816102816202ff";
        String noChecksum = "00".repeat(Long.BYTES);

        assertThat(DumpPayload.open(Bytes.owning(HexFormat.of().parseHex(list + "0e00" + noChecksum)))).isPresent();
        assertThat(DumpPayload.open(Bytes.owning(HexFormat.of().parseHex(list + "0b00" + noChecksum)))).isEmpty();
    }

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
