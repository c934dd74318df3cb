package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import readis.protocol.Reply;

/// Where Redis versions differ, Readis matches the oracle's version.
class VersionsOracleTest extends OnBothServers {

    VersionsOracleTest() {
        super("--enable-debug-command", "yes");
    }

    static Stream<List<String>> scenarios() {
        return Stream.of(
                List.of("ZADD z 3.1 a 100000000000000000 b", "ZSCORE z a", "ZSCORE z b", "DEBUG DIGEST-VALUE z", "HELLO 3",
                        "ZSCORE z a", "EVAL \"redis.setresp(3); return {double=3.1}\" 0"),
                List.of("ZADD z 1 a 2 b", "ZRANK z a WITHSCORE", "ZREVRANK z a WITHSCORE"),
                List.of("RPUSH k x", "LPOS k x RANK -9223372036854775808", "BLPOP nothing 1e16",
                        "CLIENT PAUSE 9223372036854775807"),
                List.of("XGROUP CREATE a g 0 MKSTREAM", "XREADGROUP GROUP g p STREAMS a >", "XCLAIM a g q 0 1-1",
                        "XGROUP CREATECONSUMER a g p", "XGROUP CREATECONSUMER a g q", "XREADGROUP GROUP g p STREAMS a b >",
                        "XREAD COUNT 1 STREAMS a b $"),
                List.of("XADD a 5-0 f v", "XDEL a 5-0", "XSETID a 4-0", "XADD a 6-18446744073709551615 f v",
                        "XADD a 6-* f v"),
                List.of("CONFIG SET loglevel nothing", "CONFIG GET loglevel", "CONFIG SET loglevel notice"),
                List.of("SADD s " + "x".repeat(65), "DEBUG HTSTATS-KEY s full", "DEBUG HTSTATS-KEY s"),
                List.of("EVAL \"return redis.call('blpop', 'k', '0')\" 0", "EVAL \"return redis.call('wait', '0', '0')\" 0",
                        "EVAL \"return redis.call('echo', 1e15)\" 0"),
                List.of("HELLO 3", "SUBSCRIBE a", "PUBLISH a x"));
    }

    /// HELLO only selects the protocol here, because its reply contains versions and connection IDs.
    @ParameterizedTest
    @MethodSource("scenarios")
    void bothReplyTheSame(List<String> conversation) {
        for (String line : conversation) {
            Reply expected = toRedis.call(line);
            Reply answer = toReadis.call(line);
            assertThat(line.startsWith("HELLO") || answer.equals(expected))
                    .as("%s%nredis-server: %s%nReadis:       %s", line, expected, answer).isTrue();
        }
    }
}
