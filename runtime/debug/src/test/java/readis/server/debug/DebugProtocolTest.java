package readis.server.debug;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.Bytes;
import readis.protocol.RespVersion;
import readis.protocol.Wire;
import readis.protocol.command.CommandException;

/// The samples are those of Redis's `debug.c`. A comma stands for each line end of RESP.
class DebugProtocolTest {

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            string  ; $11,Hello World,
            INTEGER ; :12345,
            bignum  ; (1234567999999999999999999999999999999,
            null    ; _,
            array   ; *3,:0,:1,:2,
            set     ; ~3,:0,:1,:2,
            map     ; %3,:0,#f,:1,#t,:2,#f,
            attrib  ; |1,$14,key-popularity,*2,$7,key:123,:90,$39,Some real reply following the attribute,
            true    ; #t,
            false   ; #f,
            double  ; ,3.141,
            verbatim; '=29,txt:This is a verbatim\nstring,'
            """)
    void eachTypeHasRedissSample(String type, String wire) {
        byte[] encoded = Wire.encode(DebugProtocol.sample(Bytes.of(type)), RespVersion.RESP3);

        assertThat(new String(encoded, StandardCharsets.US_ASCII).replace("\r\n", ",")).isEqualTo(wire);
    }

    @Test
    void anotherNameIsAnError() {
        assertThatThrownBy(() -> DebugProtocol.sample(Bytes.of("list"))).isInstanceOf(CommandException.class);
    }
}
