package readis.protocol;

import static org.assertj.core.api.Assertions.fail;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.opentest4j.AssertionFailedError;
import readis.laws.Law;

/// Valid and invalid input at the decoders' limits, which the short random input of [NoiseProperties] and
/// [ChunkingProperties] rarely or never reaches.
class EdgeInputProperties {

    private static final String PING = "*1\r\n$4\r\nPING\r\n";
    private static final String TYPES = "*$+-:,(#_!=~%>|\u00ff";
    private static final List<String> ARGUMENTS = List.of("", "-", "+", "-2", "-1", "-0", "0", "1", "2", "3", "4", "11", "t",
            ".", "1.", "1e", "1e+", "e1", "--1", "1e9999999999", "0x", "+inf", "-nan", "\u00ff", "16385", "536870913",
            "1073741824", "2147483646", "2147483647", "2147483648", "4294967295", "4294967296", "-2147483649",
            "4611686018427387904", "9223372036854775807", "9223372036854775808", "-9223372036854775808");
    private static final List<Chunking> CHUNKINGS = Stream.of(List.of(1), List.of(2), List.of(3), List.of(1500),
            List.of(16_384), List.of(20, 5000), List.of(20, 1 << 20), List.of(65_537, 1)).map(Chunking::new).toList();

    enum Decoder {
        REQUESTS, UNAUTHENTICATED_REQUESTS, REQUESTS_OF_UP_TO_100_BYTES, REQUESTS_WITH_THE_HIGHEST_LIMITS, REPLIES;

        Wire.Decoder<?> create() {
            return switch (this) {
                case REQUESTS -> Wire.requestDecoder();
                case UNAUTHENTICATED_REQUESTS -> Wire.requestDecoder(RequestLimits.DEFAULT.forStrangers());
                case REQUESTS_OF_UP_TO_100_BYTES -> Wire.requestDecoder(new RequestLimits(true, 100, 100));
                case REQUESTS_WITH_THE_HIGHEST_LIMITS ->
                        Wire.requestDecoder(new RequestLimits(true, Integer.MAX_VALUE, Long.MAX_VALUE));
                case REPLIES -> Wire.replyDecoder();
            };
        }
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("PRO-2")
    void chunksChangeNeitherValuesNorErrors(@ForAll("inputs") RepeatedInput input) {
        byte[] wire = input.bytes();
        for (Decoder decoder : Decoder.values()) {
            Wire.Heard<?> whole = Wire.hear(decoder.create(), wire);
            for (Chunking chunking : chunkingsOf(wire)) {
                Wire.Heard<?> chunked = decodeInChunks(decoder.create(), wire, chunking);
                if (!chunked.equals(whole)) {
                    throw new AssertionFailedError("%s in chunks of %s bytes\nexpected: %s\n but was: %s"
                            .formatted(decoder, chunking.sizes(), describe(whole), describe(chunked)),
                            describe(whole), describe(chunked));
                }
            }
        }
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("PRO-5")
    void noEdgeCaseMakesADecoderThrow(@ForAll("inputs") RepeatedInput input) {
        byte[] wire = input.bytes();
        for (Decoder decoder : Decoder.values()) {
            chunkingsOf(wire).forEach(chunking -> assertNoThrow(decoder, wire, chunking));
        }
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("PRO-5")
    void noQuotingMakesADecoderThrow(@ForAll("quotedLines") RepeatedInput input) {
        assertNoThrow(Decoder.REQUESTS, input.bytes(), CHUNKINGS.getLast());
    }

    private static void assertNoThrow(Decoder kind, byte[] wire, Chunking chunking) {
        Wire.Decoder<?> decoder = kind.create();
        try {
            Decoded<?> last = decodeInChunks(decoder, wire, chunking).last();
            if (last instanceof Decoded.Malformed) {
                for (String more : List.of("", PING)) {
                    Decoded<?> next = decoder.decode(ByteBuffer.wrap(Wire.bytes(more)));
                    if (!next.equals(last)) {
                        fail("%s, then %s%nexpected: %s%n but was: %s", kind, RepeatedInput.of(more), last, next);
                    }
                }
            }
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError thrown) {
            fail("%s in chunks of %s bytes: expected a result, but the decoder threw %s"
                    .formatted(kind, chunking.sizes(), thrown), thrown);
        }
    }

    /// Tiny chunks would take too long for a large input, and large chunks do not split a small one.
    private static List<Chunking> chunkingsOf(byte[] wire) {
        if (wire.length < 100) {
            return CHUNKINGS.subList(0, 4);
        }
        return wire.length < 2000 ? CHUNKINGS : CHUNKINGS.subList(3, CHUNKINGS.size());
    }

    /// Like a connection, reads every chunk into the same buffer, and stops at an error.
    private static <T> Wire.Heard<T> decodeInChunks(Wire.Decoder<T> decoder, byte[] wire, Chunking chunking) {
        ByteBuffer buffer = ByteBuffer.allocate(Math.min(wire.length, Collections.max(chunking.sizes())));
        List<T> values = new ArrayList<>();
        for (ByteBuffer chunk : chunking.cut(wire)) {
            Wire.Heard<T> result = Wire.hear(decoder, List.of(buffer.clear().put(chunk).flip()));
            values.addAll(result.values());
            if (result.last() instanceof Decoded.Malformed) {
                return new Wire.Heard<>(values, result.last());
            }
        }
        return new Wire.Heard<>(values, Decoded.incomplete());
    }

    private static String describe(Wire.Heard<?> result) {
        String error = result.last() instanceof Decoded.Malformed<?> malformed ? ", then " + malformed.reason() : "";
        return Wire.readable(Wire.bytes(result.values() + error));
    }

    @Provide
    Arbitrary<RepeatedInput> inputs() {
        return Arbitraries.of(Stream.of(headers(), misplacedBytes(), longInputs()).flatMap(List::stream).toList());
    }

    /// Each byte that has a meaning in some state of a decoder, inserted at each position of a valid input.
    private static List<RepeatedInput> misplacedBytes() {
        List<RepeatedInput> inputs = new ArrayList<>();
        for (String valid : List.of("a \"b\" c\r\n", "*1\r\n$2\r\nab\r\n", "+a\r\n")) {
            for (int at = 0; at <= valid.length(); at++) {
                for (String special : (TYPES + "\r\n\0\t \"'\\").chars().mapToObj(Character::toString).toList()) {
                    inputs.add(RepeatedInput.of(valid.substring(0, at) + special + valid.substring(at) + PING));
                }
            }
        }
        return inputs;
    }

    /// Every type with every argument, alone and in an array, and with a string or a request after it.
    private static List<RepeatedInput> headers() {
        List<String> lines = new ArrayList<>(List.of("", " ", "\r", "\n", "a\rb", "\"a", "'a' \"\\x41\""));
        TYPES.chars().forEach(type -> ARGUMENTS.forEach(argument -> lines.add(Character.toString(type) + argument)));
        return lines.stream().flatMap(line -> Stream.of(line + "\r\ntxt:\r\n", line + "\r\n" + PING,
                "*1\r\n" + line + "\r\n$0\r\n\r\n")).map(RepeatedInput::of).toList();
    }

    /// Lines, strings, arrays and nesting around the sizes at which a buffer grows or a limit applies.
    private static List<RepeatedInput> longInputs() {
        List<RepeatedInput> inputs = new ArrayList<>();
        for (int length : List.of(3, 63, 64, 65, 100, 1024, 1025, 16_384, 65_535, 65_536, 65_537)) {
            for (String head : List.of("", "*", "*1\r\n$", "+", ",", "(")) {
                inputs.add(new RepeatedInput(head, "1", length, "\r\n" + PING));
            }
            inputs.add(new RepeatedInput("*1\r\n$" + length + "\r\n", "x", length, "\r\n" + PING));
        }
        for (int count : List.of(9, 17, 128, 129, 1025, 20_000)) {
            inputs.add(new RepeatedInput("*1\r\n$" + 13 * count + "\r\n", "0123456789\r\n$", count, "\r\n" + PING));
            inputs.add(new RepeatedInput("*" + count + "\r\n", "$1\r\na\r\n", count, PING));
            for (String unit : List.of("*1\r\n", "~1\r\n", ">1\r\n", "%1\r\n_\r\n", "|0\r\n", "*0\r\n", "\r\n")) {
                inputs.add(new RepeatedInput("", unit, count, PING));
            }
        }
        return inputs;
    }

    /// An opening quote and up to four characters, so the line can end at each point of an escape such as `\x41`.
    @Provide
    Arbitrary<RepeatedInput> quotedLines() {
        Arbitrary<List<String>> rests = Arbitraries.of("\\", "x", "4", "\"", "'", " ", "\u00ff").list().ofMaxSize(4);
        return Combinators.combine(Arbitraries.of("\"", "'"), rests)
                .as((quote, rest) -> RepeatedInput.of(quote + String.join("", rest) + "\n"));
    }
}
