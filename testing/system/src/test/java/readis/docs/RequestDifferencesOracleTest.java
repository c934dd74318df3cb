package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.util.List;
import org.junit.jupiter.api.Test;
import readis.protocol.Reply;
import readis.server.WireClient;

/// The differences in how requests are limited and interpreted: a row that is no longer true fails.
class RequestDifferencesOracleTest extends OnBothServers {

    RequestDifferencesOracleTest() {
        super("--client-query-buffer-limit", "1mb", "--enable-debug-command", "yes");
    }

    @Test
    void allArgumentsCountTowardTheQueryBufferLimit() {
        differences.named("request-size");
        String value = "v".repeat(600_000) + "\r\n";
        String beforeSecondValue = "*4\r\n$5\r\nRPUSH\r\n$1\r\nk\r\n$600000\r\n" + value + "$600000\r\n";
        toRedis.send(beforeSecondValue + value);
        assertThat(toRedis.reply()).isEqualTo(Reply.integer(2));
        assertThat(answered(toReadis, beforeSecondValue)).contains("request exceeds client-query-buffer-limit");
    }

    /// Redis checks the length only after a read without a newline. Here that is at most 65,536 bytes, which it allows.
    @Test
    void anInlineRequestIsLimitedEvenIfItIsComplete() {
        differences.named("inline-length");
        String first = "SET k " + "x".repeat(65_530);
        toRedis.send(first);
        await(() -> queryBufferHolds(first.length()));
        toRedis.send("xx\n");
        assertThat(toRedis.reply()).isEqualTo(Reply.OK);
        assertThat(answered(toReadis, first + "xx\n")).contains("too big inline request");
    }

    private boolean queryBufferHolds(int bytes) {
        try (WireClient observer = oracle.connect()) {
            return observer.call("CLIENT LIST").toString().contains(" qbuf=" + bytes + " ");
        }
    }

    @Test
    void aKeyCountOfZeroNamesNoKeys() {
        differences.named("zero-numkeys");
        for (String request : List.of("LMPOP 0 a LEFT", "ZMPOP 0 a MIN", "SINTERCARD 0 a", "ZUNIONSTORE d 0 a")) {
            Reply keys = request.startsWith("ZUNIONSTORE") ? Reply.array(Reply.bulk("d")) : Reply.EMPTY_ARRAY;
            assertThat(toRedis.call("COMMAND GETKEYS " + request))
                    .isEqualTo(Reply.error("ERR Invalid arguments specified for command"));
            assertThat(toReadis.call("COMMAND GETKEYS " + request)).isEqualTo(keys);
            assertThat(toReadis.call(request)).isInstanceOf(Reply.Error.class).isEqualTo(toRedis.call(request));
        }
    }

    @Test
    void aDoubleHasItsShortestDigits() {
        differences.named("double-digits");
        assertThat(toRedis.call("ZINCRBY scores 95.685651 m")).isEqualTo(Reply.bulk("95.68565099999999"));
        assertThat(toReadis.call("ZINCRBY scores 95.685651 m")).isEqualTo(Reply.bulk("95.685651"));
        assertThat(toReadis.call("DEBUG DIGEST")).isNotEqualTo(toRedis.call("DEBUG DIGEST"));
        assertThat(toReadis.call("ZADD scores 1.5 m")).isEqualTo(toRedis.call("ZADD scores 1.5 m"));
        assertThat(toReadis.call("DEBUG DIGEST")).isInstanceOf(Reply.Simple.class).isEqualTo(toRedis.call("DEBUG DIGEST"));
    }

    /// Redis's reply depends on whether the platform's `char` is signed, so it is not compared.
    @Test
    void aRangeInAPatternComparesUnsignedBytes() {
        differences.named("glob-range");
        toReadis.call("SET b 1");
        toReadis.send("KEYS \"[a-\\xff]\"\r\n");
        assertThat(toReadis.reply()).isEqualTo(Reply.array(Reply.bulk("b")));
    }
}
