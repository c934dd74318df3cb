package readis.scripting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeout;

import java.time.Duration;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import readis.build.NeedsLua;
import readis.protocol.Reply;
import readis.protocol.ReplyText;

/// Both sides of each boundary in the Lua libraries. A round trip cannot show these: a value in too many bytes still
/// comes back.
@NeedsLua
class LuaBoundariesTest {

    private static final Workshop SERVER = new Workshop();
    private static final String TABLES = """
            local function array(n) local t = {} for i = 1, n do t[i] = 1 end return t end
            local function map(n) local t = {} for i = 1, n do t[-i] = 1 end return t end
            local function size(v)
              if type(v) ~= 'table' then return v end
              local n = 0 for _ in pairs(v) do n = n + 1 end return n
            end
            """;

    /// The first bytes are those of the MessagePack specification.
    @ParameterizedTest
    @CsvSource({"0, 00", "127, 7f", "128, cc80", "255, ccff", "256, cd0100", "65535, cdffff", "65536, ce00010000",
        "2^32 - 1, ceffffffff", "2^32, cf0000000100000000", "-1, ff", "-32, e0", "-33, d0df", "-128, d080", "-129, d1ff7f",
        "-32768, d18000", "-32769, d2ffff7fff", "-2^31, d280000000", "-2^31 - 1, d3ffffffff7fffffff", "1.5, ca3fc00000",
        "0.1, cb3fb999999999999a", "1/0, ca7f800000", "(\"x\"):rep(31), bf78", "(\"x\"):rep(32), d920",
        "(\"x\"):rep(255), d9ff", "(\"x\"):rep(256), da0100", "(\"x\"):rep(65535), daffff",
        "(\"x\"):rep(65536), db00010000", "array(0), 90", "array(15), 9f", "array(16), dc0010", "array(65535), dcffff",
        "array(65536), dd00010000", "map(1), 81", "map(15), 8f", "map(16), de0010"})
    void messagePackUsesTheShortestForm(String value, String firstBytes) {
        Reply packed = SERVER.eval(TABLES + "local v = " + value + " local packed = cmsgpack.pack(v) "
                + "assert(size(cmsgpack.unpack(packed)) == size(v)) return packed");
        assertThat(HexFormat.of().formatHex(((Reply.Bulk) packed).value().toArray())).startsWith(firstBytes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            bit.band(12, 10, 9), bit.bor(12, 10, 1), bit.bxor(12, 10, 1)        | 8 15 7
            bit.lshift(1, 31), bit.lshift(1, 32), bit.rshift(-1, 28)            | -2147483648 1 15
            bit.arshift(-256, 4), bit.rol(0x80000001, 1), bit.ror(3, 1)         | -16 3 -2147483647
            bit.bswap(0x01020304), bit.bnot(5), bit.tobit('0')                  | 67305985 -6 0
            bit.tohex(0xabcdef12, 7), bit.tohex(0xabcdef12, -9)                 | bcdef12 ABCDEF12
            struct.size('!4bh'), struct.size('!2bd'), struct.size('!bl')        | 4 10 16
            struct.size('!4bc4'), struct.size('i32'), struct.size('< c i f')    | 5 32 9
            struct.unpack('>h<h', string.char(128, 0, 255, 127))                | -32768 32767 5
            struct.unpack('!2b>H', string.char(127, 9, 1, 2))                   | 127 258 5
            struct.unpack('sc1', 'ab' .. string.char(0) .. 'c')                 | ab c 5
            #cjson.encode({[10] = 1}), tostring(pcall(cjson.encode, {[11] = 1}))| 48 false
            cjson.encode({1, 2, 3, 4, 5, [12] = 1}):len()                       | 43
            cjson.encode({1e14, 1e-4, 1e-5, -1.5e100})                          | [1e+14,0.0001,1e-05,-1.5e+100]
            #cjson.encode(string.char(31)), #cjson.encode(string.char(32, 126)) | 8 4
            unpack(cjson.decode('[0, 9, -0.5e1, 0xA, 0.25]'))                   | 0 9 -5 10 0.25
            #cjson.decode(('['):rep(9) .. (']'):rep(9))                         | 1
            unpack({1, 2, 3}, 2, 2)                                             | 2
            select('#', unpack({}, 1, 7000)), select('#', unpack({1}, 2))       | 7000 0
            math.random(1), math.random(7, 7), pcall(math.random, 0) and 1 or 0 | 1 7 0
            """)
    void anExpressionHasTheseValues(String expressions, String values) {
        assertThat(ReplyText.of(SERVER.eval("return table.concat({" + expressions + "}, ' ')"))).isEqualTo(values);
    }

    /// In quadratic time, each of these would block the server for minutes.
    @ParameterizedTest
    @ValueSource(strings = {"bit.tobit(('0'):rep(2e5) .. 'z')", "redis.error_reply('E a' .. ('\\n'):rep(2e5) .. 'z')",
        "{err = 'E a' .. ('\\n'):rep(2e5) .. 'z'}"})
    void manyEqualCharactersBeforeALetterAreReadQuickly(String expression) {
        assertThat(assertTimeout(Duration.ofSeconds(30), () -> SERVER.eval("return " + expression)))
                .isInstanceOf(Reply.Error.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            2 | cjson.encode(redis.call('HGETALL', 'h'))                    | ["f","v"]
            3 | cjson.encode(redis.call('HGETALL', 'h'))                    | {"map":{"f":"v"}}
            2 | cjson.encode(redis.call('SMEMBERS', 's'))                   | ["m"]
            3 | cjson.encode(redis.call('SMEMBERS', 's'))                   | {"set":{"m":true}}
            2 | cjson.encode(redis.call('ZSCORE', 'z', 'm'))                | "1.5"
            3 | cjson.encode(redis.call('ZSCORE', 'z', 'm'))                | {"double":1.5}
            2 | type(redis.call('GEOPOS', 'z', 'm')[1][1])                  | string
            3 | type(redis.call('GEOPOS', 'z', 'm')[1][1].double)           | number
            2 | tostring(redis.call('GET', 'none'))                         | false
            3 | tostring(redis.call('GET', 'none'))                         | nil
            2 | tostring(redis.call('LPOP', 'none', 1))                     | false
            3 | tostring(redis.call('LPOP', 'none', 1))                     | nil
            2 | redis.call('SET', 'n', -0.0) and redis.call('GET', 'n')      | 0
            """)
    void aScriptSeesRepliesInItsProtocol(int version, String expression, String text) {
        SERVER.eval("redis.call('HSET', 'h', 'f', 'v') redis.call('SADD', 's', 'm') redis.call('ZADD', 'z', 1.5, 'm')");
        assertThat(ReplyText.of(SERVER.eval("redis.setresp(" + version + ") return " + expression))).isEqualTo(text);
    }
}
