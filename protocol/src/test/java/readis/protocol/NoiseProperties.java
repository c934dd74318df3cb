package readis.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.util.List;
import java.util.function.Supplier;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;

/// Whatever a stranger sends, a decoder stays calm.
class NoiseProperties {

    private static final byte[] PERFECTLY_VALID = Wire.bytes("*1\r\n$4\r\nPING\r\n");

    @Property(tries = 30_000)
    @Law("PRO-5")
    @StatisticsReport(onFailureOnly = true)
    void requestDecoderStaysCalm(@ForAll("noise") byte[] noise, @ForAll("chunkings") Chunking chunking) {
        Statistics.label("malformed").collect(Wire.hear(Wire.requestDecoder(), noise)
                .last() instanceof Decoded.Malformed);
        Statistics.label("malformed").coverage(malformed -> malformed.check(true).percentage(share -> share >= 10));
        staysCalm(noise, chunking, Wire::requestDecoder);
    }

    @Property(tries = 30_000)
    @Law("PRO-5")
    @StatisticsReport(onFailureOnly = true)
    void replyDecoderStaysCalm(@ForAll("noise") byte[] noise, @ForAll("chunkings") Chunking chunking) {
        Statistics.label("malformed").collect(Wire.hear(Wire.replyDecoder(), noise)
                .last() instanceof Decoded.Malformed);
        Statistics.label("malformed").coverage(malformed -> malformed.check(true).percentage(share -> share >= 10));
        staysCalm(noise, chunking, Wire::replyDecoder);
    }

    static <T> void staysCalm(byte[] noise, Chunking chunking, Supplier<Wire.Decoder<T>> decoders) {
        Wire.Decoder<T> decoder = decoders.get();
        try {
            Decoded<T> last = Wire.hear(decoder, chunking.cut(noise)).last();
            if (last instanceof Decoded.Malformed) {
                assertThat(Wire.hear(decoder, PERFECTLY_VALID)).isEqualTo(new Wire.Heard<>(List.of(), last));
            }
        } catch (RuntimeException thrown) {
            fail("expected a result for " + Wire.readable(noise) + ", but the decoder threw " + thrown, thrown);
        }
    }

    @Provide
    Arbitrary<byte[]> noise() {
        return ProtocolArbitraries.noise();
    }

    @Provide
    Arbitrary<Chunking> chunkings() {
        return ProtocolArbitraries.chunkings();
    }
}
