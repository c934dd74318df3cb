package readis.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;

/// [RespClient] on a scripted connection.
class RespClientProperties {

    /// Each read returns the next chunk. The chunk `timeout` makes it fail instead.
    private static RespClient reading(String... chunks) {
        Iterator<String> rest = List.of(chunks).iterator();
        return new RespClient(buffer -> {
            if (!rest.hasNext()) {
                return -1;
            }
            String chunk = rest.next();
            if (chunk.equals("timeout")) {
                throw new IOException(chunk);
            }
            buffer.put(chunk.getBytes(StandardCharsets.US_ASCII));
            return chunk.length();
        }, WireBuffer::clear);
    }

    @Property
    @Law("PRO-2")
    void repliesArriveOnceWhereverTheStreamIsCutOrTimesOut(@ForAll @IntRange(min = 5, max = 12) int cut) throws IOException {
        String stream = "+OK\r\n$2\r\nab\r\n:1\r\n";
        RespClient client = reading(stream.substring(0, cut), "timeout", "", stream.substring(cut));
        assertThat(client.receive()).isEqualTo(Reply.OK);
        assertThatThrownBy(client::receive).hasMessage("timeout");
        assertThat(client.receive()).isEqualTo(Reply.bulk("ab"));
        assertThat(client.receive()).isEqualTo(Reply.integer(1));
        assertThatThrownBy(client::receive).isInstanceOf(EOFException.class);
    }

    @Example
    void aBufferedReplyNeedsNoReadAndMalformedBytesAreAnError() throws IOException {
        RespClient client = reading(":1\r\n:2\r\n?\r\n");

        assertThat(List.of(client.receive(), client.receive())).containsExactly(Reply.integer(1), Reply.integer(2));
        assertThatThrownBy(client::poll).hasMessage("Protocol error: unknown reply type '?'");
    }

    @Example
    void aPipelineIsSentCompletelyThroughShortWrites() throws IOException {
        WireBuffer sent = new WireBuffer();

        new RespClient(_ -> -1, pending -> pending.moveTo(sent, 3)).send(List.of(Request.of("A"), Request.of("B")));

        assertThat(Bytes.owning(sent.takeAll())).hasToString("*1\r\n$1\r\nA\r\n*1\r\n$1\r\nB\r\n");
    }
}
