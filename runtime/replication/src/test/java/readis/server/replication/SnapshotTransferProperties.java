package readis.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import readis.seed.Seed;

class SnapshotTransferProperties {

    private static final int PIECE = 256 * 1024;

    @Property
    void theFileArrivesWholeAndInBoundedPieces(@ForAll @IntRange(min = 1, max = 3) int pieces,
            @ForAll @IntRange(min = -1, max = 1) int furtherBytes) throws IOException {
        byte[] file = new byte[pieces * PIECE + furtherBytes];
        Seed.random().nextBytes(file);
        SnapshotTransfer transfer = new SnapshotTransfer(new ByteArrayInputStream(file));
        ByteBuffer received = ByteBuffer.allocate(file.length);

        for (ByteBuffer piece = transfer.next(); piece.hasRemaining(); piece = transfer.next()) {
            assertThat(piece.remaining()).as("the bytes of a piece").isLessThanOrEqualTo(PIECE);
            received.put(piece);
        }

        assertThat(received.flip()).isEqualTo(ByteBuffer.wrap(file));
    }
}
