package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import readis.protocol.Request;
import readis.protocol.WireBuffer;
import readis.storage.Effects.Audience;

class EffectEncoderTest {

    private final EffectEncoder encoder = new EffectEncoder(Audience.LOG);
    private final WireBuffer out = new WireBuffer();

    private static Effect effect(int database, Request request) {
        return new Effect(database, request, Audience.ALL);
    }

    private String written() {
        return new String(out.takeAll(), StandardCharsets.US_ASCII).replaceAll("[*$][0-9]+\r\n", "").replace("\r\n", " ");
    }

    @Test
    void usage() {
        encoder.encode(List.of(effect(1, Request.of("INCR", "a"))), out);
        encoder.encode(List.of(effect(1, Request.of("INCR", "b")), effect(0, Request.of("INCR", "c"))), out);
        assertThat(written()).isEqualTo("SELECT 1 INCR a MULTI INCR b SELECT 0 INCR c EXEC ");
    }

    /// A missing request simulates any failure during encoding, such as running out of memory.
    @Test
    void aGroupIsWrittenWholeOrNotAtAll() {
        encoder.encode(List.of(effect(1, Request.of("INCR", "a"))), out);
        List<Effect> broken = List.of(effect(2, Request.of("INCR", "b")), effect(2, null));
        assertThatThrownBy(() -> encoder.encode(broken, out)).isInstanceOf(NullPointerException.class);
        encoder.encode(List.of(effect(1, Request.of("INCR", "c"))), out);
        assertThat(written()).isEqualTo("SELECT 1 INCR a INCR c ");
    }
}
