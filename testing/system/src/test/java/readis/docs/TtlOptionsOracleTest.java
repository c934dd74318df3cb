package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import readis.protocol.Reply;
import readis.server.WireClient;
import readis.storage.Combinations;

/// Every combination of the options of SET, GETEX and EXPIRE, on both servers. The clocks are real, so all times are far
/// from now; `SetOptionsProperties` and `ExpireOptionsProperties` try those near it.
class TtlOptionsOracleTest extends OnBothServers {

    private static final long YEAR_2100 = 4_102_444_800_000L;
    private static final List<String> STATES = List.of("DEL k", "SET k old", "SET k old PXAT " + YEAR_2100, "SADD k old");
    private static final List<?> EXTREMES = List.of(Long.MIN_VALUE, Long.MIN_VALUE / 1000 - 1, -1, 0, Long.MAX_VALUE / 1000,
            Long.MAX_VALUE / 1000 + 1, Long.MAX_VALUE, "01", "x");

    @Test
    void setAndGetex() {
        String[] options = {"NX", "XX", "GET", "KEEPTTL", "PERSIST", "EX 1000", "PX 1000000", "EXAT 1", "EX",
            "PXAT " + (YEAR_2100 + 1)};
        compare(Combinations.of("SET k new").thenSequencesOf(3, options));
        compare(Combinations.of("GETEX k").thenSequencesOf(2, options));
        compare(Combinations.of("SET k new", "SET k new GET", "GETEX k").thenOneOf("EX", "PX", "EXAT", "PXAT")
                .thenOneOf(EXTREMES));
    }

    @Test
    void expire() {
        compare(Combinations.of("PEXPIREAT k").thenOneOf(List.of(1, YEAR_2100 - 1, YEAR_2100, YEAR_2100 + 1))
                .thenSequencesOf(3, "NX", "XX", "GT", "LT", "EVER"));
        compare(Combinations.of("EXPIRE k", "PEXPIRE k", "EXPIREAT k", "PEXPIREAT k").thenOneOf(EXTREMES)
                .thenOneOf("", "NX", "XX", "GT", "LT"));
    }

    private void compare(Combinations lines) {
        for (String line : lines.lines()) {
            assertThat(results(toReadis, line)).as(line).isEqualTo(results(toRedis, line));
        }
    }

    /// For each state: the reply, the value, and whether the key expires before, at or after the start of 2100.
    private static List<String> results(WireClient client, String line) {
        client.send(STATES.stream().flatMap(state -> Stream.of("DEL k", state, line, "GET k", "PEXPIRETIME k"))
                .collect(Collectors.joining("\r\n", "", "\r\n")));
        return STATES.stream().map(state -> {
            List<Reply> replies = Stream.generate(client::reply).limit(5).toList();
            long time = ((Reply.Int) replies.getLast()).value();
            String expiry = time < 0 ? "none" : time < YEAR_2100 ? "before" : time == YEAR_2100 ? "at" : "after";
            return state + ": " + replies.subList(2, 4) + " " + expiry;
        }).toList();
    }
}
