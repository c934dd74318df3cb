package readis.server.tls;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.laws.PlantedBug;
import readis.laws.Rejects;

@Tag("ci")
class TlsPlantedBugsTest {

    @Test
    @Rejects("SRV-19")
    void aPartlySentRecordCountsAsWritten() {
        PlantedBug.in(TlsStream.class).replace("!isFlushed && encrypted > 0", "false")
                .assertCaughtBy(TlsSocketProperties.class, "everyWrittenByteArrivesInOrder");
    }

    @Test
    @Rejects("SRV-19")
    void bufferedInputIsNotReported() {
        PlantedBug.in(TlsStream.class).replace("hasBufferedInput = !target.hasRemaining()", "hasBufferedInput = false")
                .assertCaughtBy(TlsSocketProperties.class, "everyWrittenByteArrivesInOrder");
    }
}
