package readis.storage;

import java.math.BigInteger;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Tuple;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;

/// The words of commands as strings with one character per byte, so that a model can hold bytes that are invalid UTF-8.
/// Such strings also sort as their bytes do.
public final class Latin1Words {

    private Latin1Words() {
    }

    /// Splits a line at single spaces.
    public static Request request(String line) {
        return Request.of(Stream.of(line.split(" ")).map(Bytes::ofLatin1).toList());
    }

    public static List<String> of(Request request) {
        return request.words().stream().map(Bytes::toLatin1).toList();
    }

    public static Reply bulk(String word) {
        return Reply.bulk(Bytes.ofLatin1(word));
    }

    /// Mostly the `usual` words, so that commands still collide. The others are [#numbers], or have invalid UTF-8 in the
    /// middle. The first two of those would be equal if they were decoded.
    public static Arbitrary<String> withBoundaries(Arbitrary<String> usual) {
        return Arbitraries.frequencyOf(Tuple.of(8, usual), Tuple.of(1, numbers()),
                Tuple.of(1, Arbitraries.of("a\u00ffb", "a\u00feb", "a\u00c3b")));
    }

    /// Integers of every length in bits and in digits, on both sides of each step, up to just beyond 64 bits.
    public static Arbitrary<String> numbers() {
        Stream<BigInteger> powers = Stream.concat(IntStream.rangeClosed(1, 64).mapToObj(BigInteger.TWO::pow),
                IntStream.rangeClosed(1, 19).mapToObj(BigInteger.TEN::pow));
        return Arbitraries.of(powers.flatMap(power -> Stream.of(power, power.negate()))
                .flatMap(number -> Stream.of(number, number.subtract(BigInteger.ONE))).map(String::valueOf).toList());
    }
}
