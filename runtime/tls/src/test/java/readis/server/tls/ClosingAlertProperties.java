package readis.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

class ClosingAlertProperties {

    private static final byte ALERT = 21;

    enum Type {
        ALERT(21), HANDSHAKE(22), DATA(23);

        final int code;

        Type(int code) {
            this.code = code;
        }
    }

    /// Each record's length, and every byte of its body, equal the type of an alert.
    @Property(tries = 200)
    void itIsTheFirstAlertAfterDataHoweverTheStreamIsSplit(@ForAll @Size(max = 5) List<Type> records,
            @ForAll @IntRange(min = 1, max = 60) int piece) {
        int size = 5 + ALERT;
        byte[] bytes = new byte[size * records.size()];
        Arrays.fill(bytes, ALERT);
        ByteBuffer stream = ByteBuffer.wrap(bytes);
        for (int i = 0; i < records.size(); i++) {
            stream.put(i * size, new byte[] {(byte) records.get(i).code, 3, 3, 0, ALERT});
        }
        int expected = IntStream.range(0, records.size())
                .filter(i -> records.get(i) == Type.ALERT && records.subList(0, i).contains(Type.DATA))
                .findFirst().orElse(records.size());
        ClosingAlert alert = new ClosingAlert();

        int position = 0;
        while (position < bytes.length && !alert.hasArrived()) {
            position = alert.find(stream, position, Math.min(bytes.length, position + piece));
        }

        assertThat(position).as("where the search ends").isEqualTo(expected * size);
        assertThat(alert.hasArrived()).isEqualTo(expected < records.size());
    }
}
