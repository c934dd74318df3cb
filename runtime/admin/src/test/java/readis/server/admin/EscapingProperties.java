package readis.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;
import readis.protocol.Bytes;

/// A key may hold any bytes, and must pass through URLs and JSON as data.
class EscapingProperties {

    @Property
    void aPercentEncodedParameterKeepsItsBytes(@ForAll byte[] key) {
        Query query = Query.parse("db=3&key=" + HexFormat.of().withPrefix("%").formatHex(key));
        assertThat(query.required("key")).isEqualTo(Bytes.owning(key));
        assertThat(query.number("db", 0, 0, 15)).isEqualTo(3);
    }

    @Property
    void anyBytesBecomeOneJsonStringWithoutMarkup(@ForAll @Size(max = 40) byte[] key) {
        assertThat(Json.of(Bytes.owning(key))).matches("\"([^\"\\\\<>&\\x00-\\x1f]|\\\\u[0-9a-f]{4})*\"");
    }
}
