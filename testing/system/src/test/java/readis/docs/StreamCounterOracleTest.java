package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.server.WireClient;

/// A stream's counters at their limit, shown on both servers.
@Tag("ci")
@Tag("slow")
class StreamCounterOracleTest extends OnBothServers {

    @Test
    void theCountersDoNotWrapAround() {
        differences.named("stream-counter-limit");
        passTheLimit(toRedis);
        passTheLimit(toReadis);
        assertThat(counters(toRedis)).containsExactly(Long.MIN_VALUE, Long.MIN_VALUE);
        assertThat(counters(toReadis)).containsExactly(Long.MAX_VALUE, Long.MAX_VALUE);
    }

    @Test
    void countersThatWrappedAroundInRedisAreLoadedAsTheLimit() {
        passTheLimit(toRedis);
        Bytes payload = ((Reply.Bulk) toRedis.call("DUMP a")).value();
        assertThat(toReadis.call(Request.of(List.of(Bytes.of("RESTORE"), Bytes.of("a"), Bytes.of("0"), payload))))
                .isEqualTo(Reply.OK);
        assertThat(counters(toReadis)).containsExactly(Long.MAX_VALUE, Long.MAX_VALUE);
    }

    private static void passTheLimit(WireClient client) {
        for (String line : List.of("XADD a 1 f v", "XSETID a 1 ENTRIESADDED " + Long.MAX_VALUE,
                "XGROUP CREATE a g 1 ENTRIESREAD " + Long.MAX_VALUE, "XADD a 2 f v", "XREADGROUP GROUP g p STREAMS a >")) {
            assertThat(client.call(line)).as(line).isNotInstanceOf(Reply.Error.class);
        }
    }

    private static List<Long> counters(WireClient client) {
        Reply group = ((Reply.Array) client.call("XINFO GROUPS a")).items().getFirst();
        return List.of(field(client.call("XINFO STREAM a"), "entries-added"), field(group, "entries-read"));
    }

    private static long field(Reply pairs, String name) {
        List<Reply> items = ((Reply.Array) pairs).items();
        return ((Reply.Int) items.get(items.indexOf(Reply.bulk(Bytes.of(name))) + 1)).value();
    }
}
