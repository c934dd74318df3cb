package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import readis.protocol.Bytes;
import readis.protocol.Reply;

class XrayPictureTest {

    private final XrayPicture picture = new XrayPicture(ReplyFormatter.TERMINAL);

    @Test
    void usage() {
        assertThat(drawn(xray(1, 1, Reply.bulk("hello"))).lines()).startsWith("       17 ns   27 bytes read", "        |",
                "       23 ns   1 gate passed").endsWith("        5 ns   1 byte written", "", "\"hello\"");
    }

    @Test
    void aGateThatStopsTheCommandIsNamed() {
        assertThat(drawn(xray(0, 1, Reply.error("NOPERM")))).contains("the gate 'permissions' stops it")
                .contains("this gate checks that the user's ACL rules allow the command")
                .doesNotContain("GET runs").endsWith("\n(error) NOPERM\n");
    }

    @Test
    void aCommandThatLooksForManyKeysFillsNoScreen() {
        assertThat(drawn(xray(1, 1000, Reply.NULL)).lines()).hasSizeLessThan(30).anyMatch(line -> line.contains("992 more"));
    }

    /// RESP2 flattens a map into an array.
    @Test
    void anOlderClientSeesTheSame() {
        Reply.Map reply = xray(1, 1, Reply.bulk("hello"));
        assertThat(drawn(flat(reply))).isEqualTo(drawn(reply));
    }

    @Test
    void anythingElseLooksAsAlways() {
        for (Reply reply : List.of(Reply.error("ERR no"), Reply.NULL, Reply.array(Reply.bulk("gates")), Reply.OK)) {
            assertThat(picture.format(reply)).isEqualTo(ReplyFormatter.TERMINAL.format(reply));
        }
    }

    /// Another server's reply may lack any field.
    @Test
    void aPictureWithHolesIsStillDrawn() {
        Reply empty = new Reply.Map(List.of(Reply.entry("gates", Reply.EMPTY_ARRAY), Reply.entry("nanoseconds", Reply.OK)));
        assertThat(drawn(empty)).contains("0 ns").endsWith("(nil)\n");
    }

    private String drawn(Reply reply) {
        return picture.format(reply).toString();
    }

    private static Reply.Map xray(int passes, int lookups, Reply answer) {
        Reply lookup = fields("table", Reply.bulk("keys"), "key", Reply.bulk("k\u0000"), "bucket", Reply.integer(2),
                "buckets", Reply.integer(4), "compared", Reply.integer(1), "found", Reply.integer(1));
        return fields("command", Reply.bulk("get"), "bytes-read", Reply.integer(27),
                "gates", Reply.array(fields("gate", Reply.bulk("permissions"), "passes", Reply.integer(passes))),
                "lookups", new Reply.Array(Collections.nCopies(lookups, lookup)), "bytes-written", Reply.integer(1),
                "nanoseconds", fields("read", Reply.integer(17), "gates", Reply.integer(23), "write", Reply.integer(5)),
                "reply", answer);
    }

    private static Reply.Map fields(Object... namesAndValues) {
        List<Reply.Entry> entries = new ArrayList<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            entries.add(Reply.entry((String) namesAndValues[i], (Reply) namesAndValues[i + 1]));
        }
        return new Reply.Map(entries);
    }

    private static Reply flat(Reply reply) {
        return switch (reply) {
            case Reply.Map(List<Reply.Entry> entries) -> new Reply.Array(entries.stream()
                    .flatMap(entry -> List.of(entry.key(), flat(entry.value())).stream()).toList());
            case Reply.Array(List<Reply> items) -> new Reply.Array(items.stream().map(XrayPictureTest::flat).toList());
            default -> reply;
        };
    }

    /// Control characters in a key must not corrupt the output.
    @Test
    void aKeyIsQuoted() {
        assertThat(picture.format(xray(1, 1, Reply.OK))).isNotEqualTo(Bytes.EMPTY).asString().contains("\"k\\x00\"");
    }
}
