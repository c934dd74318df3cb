package readis.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;

/// A few bytes never make a decoder reserve gigabytes.
class MemoryProperties {

    /// What a decoder may allocate however little it is sent, and then for each byte that really came.
    private static final long AT_ONCE = 4 * 1024;
    private static final long FOR_EACH_BYTE = 160;

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    @Property
    @Law("PRO-6")
    void requestsTakeMemoryOnlyForBytesThatCame(@ForAll("attacks") byte[] attack,
            @ForAll("chunkings") Chunking chunking) {
        staysFrugal(attack, chunking, Wire::requestDecoder);
    }

    @Property
    @Law("PRO-6")
    void repliesTakeMemoryOnlyForBytesThatCame(@ForAll("attacks") byte[] attack,
            @ForAll("chunkings") Chunking chunking) {
        staysFrugal(attack, chunking, Wire::replyDecoder);
    }

    /// Much of the declared value may arrive, so buffers must also grow in proportion.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("PRO-6")
    void aPartOfAValueTakesMemoryOnlyForThatPart(@ForAll("partialValues") RepeatedInput input) {
        for (int chunk : List.of(7, 16_384)) {
            staysFrugal(input.bytes(), new Chunking(List.of(chunk)), Wire::requestDecoder);
            staysFrugal(input.bytes(), new Chunking(List.of(chunk)), Wire::replyDecoder);
        }
    }

    static <T> void staysFrugal(byte[] attack, Chunking chunking, Supplier<Wire.Decoder<T>> decoders) {
        long limit = AT_ONCE + FOR_EACH_BYTE * attack.length;
        try {
            assertThat(allocated(attack, chunking, decoders))
                    .as("bytes allocated for %s bytes in chunks of %s", attack.length, chunking.sizes())
                    .isLessThanOrEqualTo(limit);
        } catch (OutOfMemoryError tooMuch) {
            fail("expected at most %s bytes to be allocated for %s bytes, but the decoder ran out of memory: %s",
                    limit, attack.length, tooMuch.getMessage());
        }
    }

    /// The smaller of two measurements: the first may pay for a class that is loaded on the way.
    private static <T> long allocated(byte[] attack, Chunking chunking, Supplier<Wire.Decoder<T>> decoders) {
        return Math.min(allocatedOnce(chunking.cut(attack), decoders), allocatedOnce(chunking.cut(attack), decoders));
    }

    private static <T> long allocatedOnce(List<ByteBuffer> pieces, Supplier<Wire.Decoder<T>> decoders) {
        long before = THREADS.getCurrentThreadAllocatedBytes();
        Wire.Heard<T> heard = Wire.hear(decoders.get(), pieces);
        long after = THREADS.getCurrentThreadAllocatedBytes();
        assertThat(heard).isNotNull();
        return after - before;
    }

    @Provide
    Arbitrary<RepeatedInput> partialValues() {
        List<RepeatedInput> inputs = new ArrayList<>();
        for (int count : List.of(0, 1, 9, 65, 1025, 5000)) {
            for (int declared : List.of(1000, 16_000, 65_000, 1_000_000, 50_000_000)) {
                for (String type : List.of("*1\r\n$", "*2\r\n$1\r\na\r\n$", "=", "!")) {
                    inputs.add(new RepeatedInput(type + declared + "\r\n", "0123456789abcdef", count, ""));
                }
                for (String type : List.of("*", "~", ">", "%", "|")) {
                    inputs.add(new RepeatedInput(type + declared + "\r\n", "$1\r\na\r\n", count, ""));
                }
            }
            inputs.add(new RepeatedInput("*2\r\n$" + 10 * count + "\r\n", "0123456789", count, "\r\n$50000000\r\nx"));
            inputs.add(new RepeatedInput("+", "0123456789", count, "\r\n"));
            inputs.add(new RepeatedInput("", "word ", count, "\r\n"));
            inputs.add(new RepeatedInput("", "*1000\r\n", count, ""));
        }
        return Arbitraries.of(inputs);
    }

    /// Huge promises and little else; deep nests; long runs of tiny values; plain noise.
    @Provide
    Arbitrary<byte[]> attacks() {
        Arbitrary<String> promises = Arbitraries.of("*2147483647\r\n", "$536870912\r\n", "*1\r\n$536870912\r\n",
                "*9999999\r\n$9999999\r\n", "%2147483647\r\n", "~2147483647\r\n", "|2147483647\r\n", "!536870912\r\n");
        Arbitrary<String> trifles = Arbitraries.of("*1\r\n", "%1\r\n", "_\r\n", "#t\r\n", ",1\r\n", "(1\r\n", ":1\r\n",
                "+\r\n", "$0\r\n\r\n", "*0\r\n", "a\r\n", "a a\r\n", "a a ", "\"\" ", "*1\r\n$1\r\na\r\n",
                        "=4\r\ntxt:\r\n");
        Arbitrary<Integer> often = Arbitraries.integers().between(1, 300);
        Arbitrary<String> runs = trifles.flatMap(trifle -> often.map(trifle::repeat));
        return Arbitraries.oneOf(promises, runs, promises.flatMap(promise -> runs.map(promise::concat)),
                promises.flatMap(promise -> Arbitraries.integers().between(1, 200).map(promise::repeat)))
                .map(Wire::bytes).withoutEdgeCases();
    }

    @Provide
    Arbitrary<Chunking> chunkings() {
        return ProtocolArbitraries.chunkings();
    }
}
