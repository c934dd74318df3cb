package readis.protocol;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

/// A client sends `SET tea green`. In RESP, that is an array (`*3`) of three bulk strings, each with its length first:
///
///     *3\r\n$3\r\nSET\r\n$3\r\ntea\r\n$5\r\ngreen\r\n
///
/// TCP does not keep the boundaries of messages, and delivers these bytes in three pieces.
class ProtocolExampleTest {

    private final RequestDecoder decoder = new RequestDecoder();
    private final WireBuffer output = new WireBuffer();
    private ByteBuffer input;

    @Test
    void aSetArrivesInThreePieces() {
        firstPiece();
        secondPiece();
        lastPiece();
        reply();
    }

    /// **The first piece.** It ends between the `\r` and the `\n` of the array's header. The decoder keeps `*3` in `line`,
    /// which also remembers that it has seen the `\r`.
    private void firstPiece() {
        assertThat(receive("*3\r")).isEqualTo(Decoded.incomplete());
        assertThat(decoder.held()).isEqualTo("*3".length());
    }

    /// **The second piece.** The `\n` completes the header, which announces three words. The first arrives whole, and the
    /// start of the second stays in `payload`.
    private void secondPiece() {
        assertThat(receive("\n$3\r\nSET\r\n$3\r\nte")).isEqualTo(Decoded.incomplete());
        assertThat(decoder.heldWords()).isEqualTo("SET".length());
        assertThat(decoder.held()).isEqualTo("te".length());
    }

    /// **The last piece.** It has the rest, and so completes the request. The decoder stops there, and leaves the start
    /// of the next request in `input` for the next call.
    private void lastPiece() {
        assertThat(receive("a\r\n$5\r\ngreen\r\n*2"))
                .isEqualTo(new Decoded.Complete<>(Request.of("SET", "tea", "green")));
        assertThat(US_ASCII.decode(input).toString()).isEqualTo("*2");
    }

    /// **The reply.** SET answers with a simple string, which becomes a `+`, the text and a line end.
    private void reply() {
        ReplyEncoder.encode(Reply.OK, RespVersion.RESP2, output);
        assertThat(output.takeAll()).asString(US_ASCII).isEqualTo("+OK\r\n");
    }

    private Decoded<Request> receive(String piece) {
        input = ByteBuffer.wrap(piece.getBytes(US_ASCII));
        return decoder.decode(input, RequestLimits.DEFAULT);
    }
}
