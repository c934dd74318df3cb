package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.server.WireClient;

/// The differences of `docs/manual/differences.md` that concern lists, shown on both servers.
class ListDifferencesOracleTest extends OnBothServers {

    @BeforeEach
    void pushAnElement() {
        toRedis.call("RPUSH k x");
        toReadis.call("RPUSH k x");
    }

    @Test
    void anIndexBeyondTheEndIsNoElement() {
        differences.named("lset-index");
        assertThat(toRedis.call("LSET k 9223372036854775807 y")).isEqualTo(Reply.OK);
        assertThat(toReadis.call("LSET k 9223372036854775807 y")).isEqualTo(Reply.error("ERR index out of range"));
    }

    @Test
    void nothingIsCompressed() {
        differences.named("list-compression");
        for (WireClient client : List.of(toRedis, toReadis)) {
            assertThat(client.call("CONFIG SET list-compress-depth 1")).isEqualTo(Reply.OK);
            client.call("EVAL \"for i = 1, 3000 do redis.call('RPUSH', 'long', string.rep('x', 100)) end\" 0");
        }
        assertThat(toRedis.call("DEBUG OBJECT long").toString()).contains("ql_compressed:1");
        assertThat(toReadis.call("DEBUG OBJECT long").toString()).doesNotContain("ql_compressed:1");
    }

    @Test
    void aWaitOfMinusOneMillisecondIsNone() {
        differences.named("wait-range");
        assertThat(toReadis.call("BLPOP nothing -0.001")).isEqualTo(Reply.error("ERR timeout is negative"));
        try (WireClient other = oracle.connect()) {
            toRedis.send(Request.of("BLPOP", "nothing", "-0.001"));
            await(() -> other.call("INFO clients").toString().contains("blocked_clients:1"));
            other.call("RPUSH nothing x");
            assertThat(toRedis.reply()).isEqualTo(Reply.array(Reply.bulk("nothing"), Reply.bulk("x")));
        }
    }
}
