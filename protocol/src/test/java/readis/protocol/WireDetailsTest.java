package readis.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.GatheringByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import readis.laws.Law;
import readis.seed.Seed;

/// Parts of the codecs that no round trip shows: replies that are only ever encoded, buffer sizes, and short writes.
class WireDetailsTest {

    private static String encoded(Reply reply, RespVersion version) {
        WireBuffer out = new WireBuffer();
        ReplyEncoder.encode(reply, version, out);
        return Bytes.owning(out.takeAll()).toString();
    }

    private static ByteBuffer input(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII));
    }

    @Test
    @Law("PRO-4")
    void severalRepliesAndExactDecimalsFollowTheVersion() {
        Reply reply = new Reply.Several(List.of(Reply.NONE, new Reply.Decimal(Bytes.of("1.50")), Reply.NULL,
                Reply.flag(true),
                Reply.flag(false)));

        assertThat(encoded(reply, RespVersion.RESP2)).isEqualTo("$4\r\n1.50\r\n$-1\r\n:1\r\n:0\r\n");
        assertThat(encoded(reply, RespVersion.RESP3)).isEqualTo(",1.50\r\n_\r\n:1\r\n:0\r\n");
    }

    @Test
    void helloKnowsTwoVersions() {
        assertThat(Stream.of(1, 2, 3, 4).map(number -> RespVersion.of(number).map(RespVersion::number).orElse(0)))
                .containsExactly(0, 2, 3, 0);
    }

    /// CLIENT LIST and the query buffer limit rely on these figures.
    @Test
    void aDecoderReportsWhatItHoldsOfAnUnfinishedRequest() {
        RequestDecoder decoder = new RequestDecoder();

        assertThat(Stream.of("*2\r\n$3\r\nGET\r\n$1", "0\r\nabcd", "efghij\r\n").map(chunk -> {
            decoder.decode(input(chunk), RequestLimits.DEFAULT);
            return List.of(decoder.heldWords(), decoder.held(), decoder.spare());
        })).containsExactly(List.of(3L, 2L, 62L), List.of(3L, 4L, 70L), List.of(0L, 0L, 64L));
    }

    @Test
    void anInlineRequestCountsAgainstTheQueryBufferLimit() {
        RequestLimits limits = new RequestLimits(true, 100, 4);

        assertThat(new RequestDecoder().decode(input("PING\r\n"), limits))
                .isEqualTo(new Decoded.Complete<>(Request.of("PING")));
        assertThat(new RequestDecoder().decode(input("PINGS\r\n"), limits)).isInstanceOf(Decoded.Malformed.class);
    }

    @Test
    void aQueueKeepsWhatAFullChannelDoesNotAccept() throws IOException {
        for (int length : List.of(10, 100_000, 3_000_000)) {
            byte[] sent = new byte[length];
            Seed.random().nextBytes(sent);
            WireBuffer queue = new WireBuffer();
            queue.write(Bytes.owning(sent));
            ByteBuffer socket = ByteBuffer.allocate(length).limit(length - 3);

            assertThat(queue.writeTo(channelInto(socket))).isEqualTo(length - 3);
            assertThat(queue.writeTo(channelInto(socket.limit(length)))).isEqualTo(3);
            assertThat(Arrays.equals(socket.array(), sent) && queue.isEmpty()).isTrue();
        }
    }

    private static GatheringByteChannel channelInto(ByteBuffer socket) {
        return new GatheringByteChannel() {
            @Override
            public int write(ByteBuffer source) {
                int count = Math.min(source.remaining(), socket.remaining());
                socket.put(source.slice(source.position(), count));
                source.position(source.position() + count);
                return count;
            }

            @Override
            public long write(ByteBuffer[] sources, int offset, int length) {
                return Arrays.stream(sources, offset, offset + length).mapToLong(this::write).sum();
            }

            @Override
            public long write(ByteBuffer[] sources) {
                return write(sources, 0, sources.length);
            }

            @Override
            public boolean isOpen() {
                return true;
            }

            @Override
            public void close() {
            }
        };
    }

    @Test
    void bytesCompareWithPrefixesAndArrays() {
        Bytes bytes = Bytes.of("ab");
        byte[] target = new byte[3];
        bytes.copyTo(target, 1);

        assertThat(Stream.of("", "a", "ab", "b", "abc").map(prefix -> bytes.startsWith(Bytes.of(prefix))))
                .containsExactly(true, true, true, false, false);
        assertThat(Bytes.of("\0ab").equalsArray(target)).isTrue();
        assertThat(bytes.equalsArray(target)).isFalse();
    }

    @Test
    void anIdHasFortyHexadecimalDigits() {
        RandomGenerator random = Seed.random();

        assertThat(RandomId.draw(random)).matches("[0-9a-f]{40}").containsPattern("[a-f]")
                .isNotEqualTo(RandomId.draw(random));
    }
}
