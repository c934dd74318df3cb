package readis.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;

/// The network cuts where it likes; the values stay the same.
class ChunkingProperties {

    private static final Function<Reply, byte[]> RESP3 = reply -> Wire.encode(reply, RespVersion.RESP3);

    @Property
    @Law("PRO-2")
    @StatisticsReport(onFailureOnly = true)
    void requestsAreTheSameInAnyPieces(@ForAll("requests") List<Request> requests,
            @ForAll("chunkings") Chunking chunking) {
        byte[] wire = pipelined(requests, Wire::encode);
        Statistics.label("a cut between CR and LF").collect(chunking.cutsALineEnd(wire));
        Statistics.label("a cut between CR and LF").coverage(cut -> cut.check(true).percentage(share -> share >= 10));
        sameInPieces(wire, requests, chunking, Wire::requestDecoder);
    }

    @Property
    @Law("PRO-2")
    void typedLinesAreTheSameInAnyPieces(@ForAll("chunkings") Chunking chunking) {
        sameInPieces(Wire.bytes("PING\r\nECHO \"a \\r\\n\"\n*1\r\n$4\r\nPING\r\nGET k\r\n"),
                List.of(Request.of("PING"), Request.of("ECHO", "a \r\n"), Request.of("PING"), Request.of("GET", "k")),
                chunking, Wire::requestDecoder);
    }

    @Property
    @Law("PRO-2")
    void repliesAreTheSameInAnyPieces(@ForAll("replies") List<Reply> replies, @ForAll("chunkings") Chunking chunking) {
        sameInPieces(pipelined(replies, RESP3), replies, chunking, Wire::replyDecoder);
    }

    static <T> void sameInPieces(byte[] wire, List<T> values, Chunking chunking, Supplier<Wire.Decoder<T>> decoders) {
        assertThat(Wire.hear(decoders.get(), chunking.cut(wire)).values())
                .as("%s in pieces", Wire.readable(wire)).isEqualTo(values);
    }

    private static <T> byte[] pipelined(List<T> values, Function<T, byte[]> encoder) {
        ByteArrayOutputStream wire = new ByteArrayOutputStream();
        values.forEach(value -> wire.writeBytes(encoder.apply(value)));
        return wire.toByteArray();
    }

    @Provide
    Arbitrary<List<Request>> requests() {
        return ProtocolArbitraries.requests().list().ofMinSize(1).ofMaxSize(3);
    }

    @Provide
    Arbitrary<List<Reply>> replies() {
        return ProtocolArbitraries.resp3Replies().list().ofMinSize(1).ofMaxSize(3);
    }

    @Provide
    Arbitrary<Chunking> chunkings() {
        return ProtocolArbitraries.chunkings();
    }
}
