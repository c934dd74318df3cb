package readis.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Supplier;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;

/// Half a value is not yet a value, and not an error either.
class PrefixProperties {

    @Property
    @Law("PRO-3")
    void aBegunRequestIsIncomplete(@ForAll("begunRequests") byte[] begun) {
        isIncomplete(begun, Wire::requestDecoder);
    }

    @Property
    @Law("PRO-3")
    void aBegunReplyIsIncomplete(@ForAll("begunReplies") byte[] begun) {
        isIncomplete(begun, Wire::replyDecoder);
    }

    static <T> void isIncomplete(byte[] begun, Supplier<Wire.Decoder<T>> decoders) {
        ByteBuffer input = ByteBuffer.wrap(begun);
        assertThat(decoders.get().decode(input)).as(Wire.readable(begun)).isInstanceOf(Decoded.Incomplete.class);
        assertThat(input.remaining()).as("bytes left behind").isZero();
    }

    private static Arbitrary<byte[]> begun(Arbitrary<byte[]> wires) {
        return wires.flatMap(wire -> Arbitraries.integers().between(0, wire.length - 1)
                .map(length -> Arrays.copyOf(wire, length)));
    }

    @Provide
    Arbitrary<byte[]> begunRequests() {
        return begun(ProtocolArbitraries.requests().map(Wire::encode));
    }

    @Provide
    Arbitrary<byte[]> begunReplies() {
        return begun(ProtocolArbitraries.resp3Replies().map(reply -> Wire.encode(reply, RespVersion.RESP3)));
    }
}
