package readis.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;

/// Round trips of the values that [RoundTripProperties] does not generate: large, wide or deep ones, extreme numbers,
/// arrays that are encoded in advance, and types that the RESP version lacks.
class EdgeValueProperties {

    enum Shape { BULK, BULK_ERROR, VERBATIM, STATUS, ERROR, BIG_NUMBER, ARRAY, SET, PUSH, MAP, ATTRIBUTE, NESTED_ARRAYS }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("PRO-1")
    void repliesOfAnySizeSurvive(@ForAll Shape shape, @ForAll("sizes") int size) {
        int lineLength = Math.min(size, RequestLimits.LINE_LENGTH - 1);
        List<Reply> items = IntStream.range(0, Math.min(size, 1025)).<Reply>mapToObj(Reply::integer).toList();
        List<Reply.Entry> entries = items.stream().map(item -> new Reply.Entry(item, Reply.NULL)).toList();
        assertSurvives(switch (shape) {
            case BULK -> Reply.bulk(text(size));
            case BULK_ERROR -> new Reply.BulkError(text(lineLength));
            case VERBATIM -> new Reply.Verbatim(Bytes.of("txt"), text(size));
            case STATUS -> new Reply.Simple(text(lineLength));
            case ERROR -> new Reply.Error(text(lineLength));
            case BIG_NUMBER -> new Reply.BigNumber(Bytes.of("-" + "9".repeat(Math.max(1, lineLength - 1))));
            case ARRAY -> new Reply.Array(items);
            case SET -> new Reply.Set(items);
            case PUSH -> new Reply.Push(items);
            case MAP -> new Reply.Map(entries);
            case ATTRIBUTE -> new Reply.Attribute(entries, Reply.OK);
            case NESTED_ARRAYS -> nested(Math.min(size, ReplyDecoder.MAX_DEPTH));
        });
    }

    /// The limits admit each request, but not the sum of the three.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("PRO-1")
    void requestsOfAnySizeSurvive(@ForAll("sizes") int size, @ForAll boolean isNumberOfWords) {
        int length = isNumberOfWords ? 1 : size;
        int words = isNumberOfWords ? Math.clamp(size, 1, 20_000) : 2;
        List<Request> requests = Collections.nCopies(3, Request.of(Collections.nCopies(words, text(length))));
        WireBuffer out = new WireBuffer();
        requests.forEach(request -> RequestEncoder.encode(request, out));
        boolean needsLogin = words > RequestLimits.STRANGERS_WORDS || length > RequestLimits.STRANGERS_BULK_LENGTH;
        RequestLimits limits = new RequestLimits(needsLogin, length, words * (length + 50L));
        assertDecoded(Wire.requestDecoder(limits), out, requests, "the request, sent three times");
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("PRO-1")
    void numbersNearAPowerOfTwoSurvive(@ForAll @IntRange(max = 63) int exponent,
            @ForAll @IntRange(min = -1, max = 1) int plus) {
        long number = (1L << exponent) + plus;
        for (long signed : List.of(number, -number)) {
            assertSurvives(Reply.integer(signed));
            assertSurvives(new Reply.Double((double) signed));
        }
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("PRO-1")
    void numbersOfEveryMagnitudeSurvive(@ForAll @IntRange(min = -25, max = 25) int exponent) {
        for (String digits : List.of("1", "-1", "1.5", "9.99", "1.2345678901234567", "-0")) {
            double number = Double.parseDouble(digits + "e" + exponent);
            assertSurvives(new Reply.Double(number));
            assertSurvives(Reply.integer((long) number));
        }
    }

    @Property
    @Law("PRO-1")
    void resp2UsesTheNearestType(@ForAll("replies") Reply reply) {
        assertDecodesAs(reply, RespVersion.RESP2, List.of(DowngradeProperties.inResp2(reply)));
    }

    @Property
    @Law("PRO-1")
    void typesWithoutAnEncodingOfTheirOwnUseTheNearest(@ForAll RespVersion version) {
        Reply several = new Reply.Several(List.of(Reply.NULL_ARRAY, Reply.NONE, new Reply.Decimal(Bytes.of("1.50"))));
        assertDecodesAs(several, version, version == RespVersion.RESP2 ? List.of(Reply.NULL_ARRAY, Reply.bulk("1.50"))
                : List.of(Reply.NULL, new Reply.Double(1.5)));
    }

    /// The builder encodes items in advance from the 64th on, unless one of them depends on the RESP version.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("PRO-1")
    void builtArraysSurvive(@ForAll("counts") int stringsBefore, @ForAll("items") Reply item, @ForAll boolean isSizeKnown) {
        List<Reply> items = new ArrayList<>();
        IntStream.range(0, stringsBefore + 2).forEach(index -> items.add(Reply.bulk("item number " + index)));
        items.add(stringsBefore, item);
        EncodedReplies.Builder builder = new EncodedReplies.Builder(isSizeKnown ? items.size() : 0);
        for (Reply next : items) {
            if (next instanceof Reply.Bulk(Bytes value)) {
                builder.addBulk(Wire.bytes("<" + value.toLatin1() + ">"), 1, value.length());
            } else {
                builder.add(next);
            }
        }
        assertSurvivesAs(new Reply.Array(builder.end()), new Reply.Array(items));
    }

    private static void assertSurvives(Reply reply) {
        assertSurvivesAs(reply, reply);
    }

    private static void assertSurvivesAs(Reply reply, Reply expected) {
        assertDecodesAs(reply, RespVersion.RESP3, List.of(expected));
        assertDecodesAs(reply, RespVersion.RESP2, List.of(DowngradeProperties.inResp2(expected)));
    }

    /// Uses the buffer and the decoder twice, as a connection does.
    private static void assertDecodesAs(Reply reply, RespVersion version, List<Reply> expected) {
        WireBuffer out = new WireBuffer();
        Wire.Decoder<Reply> decoder = Wire.replyDecoder();
        for (String round : List.of("the reply in ", "the same reply again in ")) {
            ReplyEncoder.encode(reply, version, out);
            assertDecoded(decoder, out, expected, round + version);
        }
    }

    /// Takes the bytes in two parts, as after a short write to a socket.
    private static <T> void assertDecoded(Wire.Decoder<T> decoder, WireBuffer out, List<T> expected, String what) {
        ByteBuffer wire = ByteBuffer.allocate(out.size());
        out.first(out.length() / 2).forEach(wire::put);
        out.skip(wire.position());
        List<T> decoded = Wire.hear(decoder, wire.put(out.takeAll()).array()).values();
        assertThat(decoded).as(what).isEqualTo(expected);
    }

    private static Bytes text(int length) {
        return Bytes.ofLatin1("abc\u00ff\r\n$".repeat(1 + length / 7)).slice(0, length);
    }

    private static Reply nested(int depth) {
        return depth == 0 ? Reply.OK : Reply.array(nested(depth - 1));
    }

    /// Around the sizes at which a buffer grows, a value is shared instead of copied, or a limit applies.
    @Provide
    Arbitrary<Integer> sizes() {
        return Arbitraries.of(0, 1, 8, 9, 10, 17, 63, 64, 65, 128, 255, 256, 1024, 1025, 16_374, 16_375, 16_376, 16_383,
                16_384, 16_385, 65_536, 300_000);
    }

    @Provide
    Arbitrary<Integer> counts() {
        return Arbitraries.of(0, 61, 62, 63, 64, 65, 2000);
    }

    @Provide
    Arbitrary<Reply> items() {
        return Arbitraries.of(Reply.integer(1), Reply.NULL, Reply.OK, new Reply.Double(1.5), new Reply.Bool(true),
                new Reply.Set(List.of()), new Reply.Map(List.of()), Reply.array(Reply.bulk("a")),
                Reply.array(Reply.bulk("a"), new Reply.Double(1.5)), Reply.bulk("x".repeat(1024)));
    }

    @Provide
    Arbitrary<Reply> replies() {
        return ProtocolArbitraries.replies();
    }
}
