package readis.server.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CiphertextTest {

    private final ByteChannel socket = mock(ByteChannel.class);
    private final Deque<ByteBuffer> spare = new ArrayDeque<>();
    private final Ciphertext ciphertext = new Ciphertext(socket, spare);

    @ParameterizedTest
    @CsvSource({"1, 8", "2, 1"})
    void aTurnEndsAfterEightReadsOrOneThatEmptiesTheSocket(int bufferSize, int reads) throws IOException {
        when(socket.read(any())).then(call -> call.getArgument(0, ByteBuffer.class).put((byte) 0).position());

        for (int turn = 1; turn <= 2; turn++) {
            ciphertext.beginTurn();
            int total = 0;
            for (int attempt = 0; attempt < 20; attempt++) {
                total += ciphertext.read(ByteBuffer.allocate(bufferSize));
            }

            assertThat(total).as("the reads of turn %s", turn).isEqualTo(reads);
            assertThat(ciphertext.isExhausted()).isTrue();
        }
    }

    @Test
    void upToSixteenBuffersAreKeptAndLentAgainEmpty() {
        List<ByteBuffer> borrowed = Stream.generate(() -> ciphertext.allocate(1).put((byte) 1)).limit(20).toList();
        assertThat(ciphertext.isExhausted()).as("exhausted while a buffer may hold a record").isFalse();

        borrowed.forEach(ciphertext::free);

        assertThat(spare).hasSize(16);
        assertThat(ciphertext.allocate(20_000).remaining()).isEqualTo(20_000);
        assertThat(ciphertext.allocate(1).position()).isZero();
        assertThat(spare).hasSize(15);
    }
}
