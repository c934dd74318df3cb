package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import readis.protocol.Request;

/// Lua functions that take an integer treat large, negative and fractional numbers as Redis's do.
///
/// Redis converts such an argument to 64 bits, and often keeps only the low 32. Java's cast to `int` saturates instead.
@Tag("ci")
class ScriptIntegersOracleTest extends OnBothServers {

    private static final List<String> NUMBERS = List.of("0", "-0.5", "1.9", "-1", "-1.9", "3.5", "14.5", "2^31 - 0.5",
            "2^31", "-2^31 - 1", "2^32 + 2.5", "-2^32 + 2", "'4294967298'", "1798970012345", "2^63", "-math.huge");

    /// Each `@` stands for the number. The settings of `cjson` come last, because Redis keeps them for later scripts.
    private static final String SCRIPTS = """
            math.randomseed(@) return math.random(1000000)
            math.randomseed(1) return math.random(@)
            math.randomseed(1) return math.random(@, 9)
            math.randomseed(1) return math.random(-3, @)
            return {unpack({1, 2, 3}, @, @)}
            return {bit.tobit(@), bit.lshift(1, @), bit.rshift(-1, @), bit.arshift(-99, @), bit.rol(5, @), bit.bswap(@)}
            return struct.pack('bhiIlL', @, @, @, @, @, @)
            return {struct.unpack('b', 'abc', @)}
            return {struct.unpack('!2h', 'abcd', @)}
            return {struct.unpack('', 'abc', @)}
            return {struct.unpack('dc0', struct.pack('d', @) .. 'abc')}
            return cmsgpack.pack(@, {[@] = 1})
            return {cmsgpack.unpack_one('abc', @)}
            return {cmsgpack.unpack_limit('abc', @)}
            return {cmsgpack.unpack_limit('abc', 1, @)}
            return redis.log(@, 'text')
            return redis.setresp(@)
            return redis.set_repl(@)
            return cjson.encode({[@] = 1})
            return cjson.encode_number_precision(@)
            return cjson.encode_max_depth(@)
            return cjson.decode_max_depth(@)
            return {cjson.encode_sparse_array(true, @, 10)}
            return {cjson.encode_sparse_array(true, 2, @)}
            """;

    @TestFactory
    Stream<DynamicTest> eachFunctionRepliesAsInRedis() {
        return SCRIPTS.lines().map(script -> DynamicTest.dynamicTest(script, () -> compare(script)));
    }

    private void compare(String script) {
        for (String number : NUMBERS) {
            Request request = Request.of("EVAL", script.replace("@", number), "0");
            assertThat(toReadis.call(request)).as("%s", request).isEqualTo(toRedis.call(request));
        }
    }
}
