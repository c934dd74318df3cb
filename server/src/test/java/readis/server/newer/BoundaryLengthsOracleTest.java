package readis.server.newer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.server.Oracle;
import readis.server.TestServer;
import readis.server.WireClient;

/// Values on both sides of each boundary of an encoding load from every oracle, in every type. The boundary at 256 MB is
/// left out.
@Tag("ci")
class BoundaryLengthsOracleTest {

    /// Where a string's encoding changes: LZF (20), a listpack's header (63, 4095), its back-length (125, 16,378,
    /// 2,097,146), and an RDB length (63, 16,383).
    private static final List<Integer> LENGTHS = List.of(1, 20, 63, 125, 4095, 16_378, 16_383, 2_097_146);
    /// The widths of integers in listpacks, intsets and RDB strings.
    private static final List<Integer> BITS = List.of(8, 13, 16, 24, 32, 64);
    private static final String[] LARGE_LISTPACKS = {"--hash-max-listpack-value", "3000000",
        "--set-max-listpack-value", "3000000", "--zset-max-listpack-value", "3000000", "--list-max-listpack-size", "-5"};

    /// Commands on the key `k`, in which `?` stands for the value.
    private record Type(String write, String read) {
    }

    private static final List<Type> TYPES = List.of(
            new Type("SET k ?", "GET k"),
            new Type("RPUSH k 1 ? 2", "LRANGE k 0 -1"),
            new Type("SADD k 1 ? 2", "SMISMEMBER k 1 ? 2"),
            new Type("ZADD k 1 a 2 ? 3 b", "ZREVRANGE k 0 -1 WITHSCORES"),
            new Type("HSET k a ? b 2", "HMGET k a b"),
            new Type("XADD k 1 a ? b 2", "XREVRANGE k + -"));
    private static final Type HASH_WITH_TTLS = new Type("HSETEX k EX 9000 FIELDS 2 a ? b 2", "HMGET k a b");

    @TempDir
    private Path folder;

    @Test
    void fromRedis72() {
        try (Oracle oracle = Oracle.start(LARGE_LISTPACKS)) {
            restoreAll(oracle, TYPES);
        }
    }

    @ParameterizedTest
    @EnumSource
    void fromANewerServer(NewerServer kind) {
        try (Oracle oracle = kind.start(LARGE_LISTPACKS)) {
            restoreAll(oracle, Stream.concat(TYPES.stream(), Stream.of(HASH_WITH_TTLS)).toList());
        }
    }

    private void restoreAll(Oracle oracle, List<Type> types) {
        try (TestServer server = TestServer.startOnSystemClock("--dir", folder.toString());
                WireClient readis = server.connect(); WireClient source = oracle.connect()) {
            for (Bytes value : values()) {
                types.forEach(type -> restore(source, readis, type, value));
            }
        }
    }

    private static void restore(WireClient source, WireClient readis, Type type, Bytes value) {
        String description = type.write() + " with " + (value.length() > 20 ? value.length() + " bytes" : value.toString());
        source.call("DEL k");
        assertThat(source.call(request(type.write(), value))).as(description).isNotInstanceOf(Reply.Error.class);
        Bytes payload = ((Reply.Bulk) source.call("DUMP k")).value();
        assertThat(readis.call(request("RESTORE k 0 ? REPLACE", payload))).as(description).isEqualTo(Reply.OK);
        Request read = request(type.read(), value);
        assertThat(readis.call(read)).withFailMessage("another value after %s", description).isEqualTo(source.call(read));
    }

    private static List<Bytes> values() {
        List<Bytes> values = new ArrayList<>();
        for (int boundary : LENGTHS) {
            IntStream.rangeClosed(boundary - 1, boundary + 1).forEach(length -> values.add(Bytes.of("x".repeat(length))));
        }
        for (int bits : BITS) {
            long least = -1L << (bits - 1);
            long greatest = ~least;
            LongStream.of(least - 1, least, greatest, greatest + 1).forEach(number -> values.add(Bytes.of(number)));
        }
        return values;
    }

    private static Request request(String line, Bytes value) {
        return Request.of(Stream.of(line.split(" ", -1)).map(word -> word.equals("?") ? value : Bytes.of(word)).toList());
    }
}
