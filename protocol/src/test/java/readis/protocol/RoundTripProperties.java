package readis.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Function;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;

/// What was encoded is what is decoded.
class RoundTripProperties {

    @Property
    @Law("PRO-1")
    void requestsSurviveTheWire(@ForAll("requests") Request request) {
        survives(request, Wire::encode, Wire.requestDecoder());
    }

    @Property
    @Law("PRO-1")
    void repliesOfEveryTypeSurviveResp3(@ForAll("resp3Replies") Reply reply) {
        survives(reply, sent -> Wire.encode(sent, RespVersion.RESP3), Wire.replyDecoder());
    }

    @Property
    @Law("PRO-1")
    void repliesOfItsTypesSurviveResp2(@ForAll("resp2Replies") Reply reply) {
        survives(reply, sent -> Wire.encode(sent, RespVersion.RESP2), Wire.replyDecoder());
    }

    static <T> void survives(T value, Function<T, byte[]> encoder, Wire.Decoder<T> decoder) {
        byte[] wire = encoder.apply(value);
        Wire.Heard<T> heard = Wire.hear(decoder, wire);
        assertThat(heard.values()).as("decoded from %s", Wire.readable(wire)).containsExactly(value);
        assertThat(heard.last()).isInstanceOf(Decoded.Incomplete.class);
    }

    @Provide
    Arbitrary<Request> requests() {
        return ProtocolArbitraries.requests();
    }

    @Provide
    Arbitrary<Reply> resp3Replies() {
        return ProtocolArbitraries.resp3Replies();
    }

    @Provide
    Arbitrary<Reply> resp2Replies() {
        return ProtocolArbitraries.resp2Replies();
    }
}
