package readis.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;

/// A RESP3 error may contain line breaks, but a RESP2 error ends at the first one.
class ErrorLineProperties {

    @Property(tries = 100)
    @Law("PRO-4")
    void anErrorIsOneLineInResp2(@ForAll("texts") String text) {
        byte[] wire = Wire.encode(new Reply.BulkError(Bytes.of(text)), RespVersion.RESP2);
        assertThat(new String(wire, StandardCharsets.ISO_8859_1).lines().toList().size())
                .as("lines in %s", Wire.readable(wire)).isOne();
    }

    @Provide
    Arbitrary<String> texts() {
        return Arbitraries.of("ERR", "\r\n", "\r", "\n").list().ofMaxSize(4).map(parts -> String.join("", parts));
    }
}
