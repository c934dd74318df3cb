package readis.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.seed.Seed;
import readis.server.network.TransportSocket;
import readis.server.network.TransportSocket.Interest;

class TlsSocketProperties {

    /// Around the size of a record, which is also that of the in-memory socket's buffer.
    @Provide
    Arbitrary<Integer> sizes() {
        return Arbitraries.of(700, 5000, 16_383, 16_384, 16_385, 40_000);
    }

    @Provide
    Arbitrary<List<Integer>> writes() {
        return Arbitraries.oneOf(sizes(), Arbitraries.just(1)).list().ofMinSize(1).ofMaxSize(3);
    }

    /// Both ends act only when the loop reports readiness, so a byte that is stranded in a buffer never arrives.
    @Property(tries = 30)
    @Law("SRV-19")
    void everyWrittenByteArrivesInOrder(@ForAll("writes") List<Integer> writes, @ForAll("sizes") int readSize,
            @ForAll boolean closes, @ForAll boolean isTls12) throws IOException {
        TlsHost host = new TlsHost("--tls-protocols", isTls12 ? "TLSv1.2" : "TLSv1.3");
        Reader reader = new Reader(host.connect(), readSize);
        ByteArrayOutputStream sent = new ByteArrayOutputStream();
        List<byte[]> data = writes.stream().map(byte[]::new).toList();
        data.forEach(Seed.random()::nextBytes);
        data.forEach(sent::writeBytes);
        ByteBuffer[] chunks = data.stream().map(ByteBuffer::wrap).toArray(ByteBuffer[]::new);
        TransportSocket writer = host.accepted.getLast();
        writer.register(Interest.WRITE, _ -> write(writer, chunks, closes));

        host.rounds(300);
        int calls = reader.calls;
        host.rounds(3);

        assertThat(Arrays.mismatch(reader.received.toByteArray(), sent.toByteArray())).isEqualTo(-1);
        assertThat(reader.socket.isOpen()).isEqualTo(!closes);
        assertThat(reader.calls).as("an idle connection is not ready").isEqualTo(calls);
    }

    private static void write(TransportSocket socket, ByteBuffer[] chunks, boolean closes) {
        int before = Stream.of(chunks).mapToInt(ByteBuffer::remaining).sum();
        try {
            boolean isDone = socket.write(chunks) == before;
            socket.watch(new Interest(false, !isDone));
            if (isDone && closes) {
                socket.close();
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static final class Reader {

        final ByteArrayOutputStream received = new ByteArrayOutputStream();
        final TransportSocket socket;
        int calls;

        Reader(TransportSocket socket, int size) throws IOException {
            this.socket = socket;
            socket.register(Interest.READ, _ -> read(ByteBuffer.allocate(size)));
        }

        private void read(ByteBuffer buffer) {
            calls++;
            try {
                if (socket.read(buffer) < 0) {
                    socket.close();
                }
                received.write(buffer.array(), buffer.arrayOffset(), buffer.position());
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
    }
}
