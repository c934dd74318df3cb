package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import readis.build.NeedsLua;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.protocol.command.Errors;

/// COPY and the STORE commands, on a server below the limit whose sources are larger than the room below the ceiling.
class StoredResultTest {

    private static final int KB = 1 << 10;
    private static final int LIMIT = 1600 * KB;
    static final List<String> STORES = List.of("COPY set target REPLACE", "SUNIONSTORE target set",
            "SINTERSTORE target set set", "SDIFFSTORE target set none", "ZUNIONSTORE target 1 zset",
            "ZINTERSTORE target 2 zset zset", "ZDIFFSTORE target 1 zset", "ZRANGESTORE target zset 0 -1",
            "GEOSEARCHSTORE target zset FROMLONLAT 1 1 BYRADIUS 1 km", "GEORADIUS zset 1 1 1 km STORE target",
            "SORT set ALPHA STORE target", "BITOP NOT target bits");

    private final SmallHeap heap = new SmallHeap(2400 * KB);

    @BeforeEach
    void fill() {
        for (int i = 0; i < 300; i++) {
            heap.ask("SADD set " + "m".repeat(KB) + i);
            heap.ask("GEOADD zset 1 1 " + "m".repeat(KB) + i);
        }
        heap.ask("SET bits " + "x".repeat(300 * KB));
        heap.ask("SET target old");
        heap.fillTo(LIMIT - 20 * KB);
    }

    @ParameterizedTest
    @FieldSource("STORES")
    void aResultThatWouldPassTheCeilingChangesNothing(String store) {
        assertThat(heap.ask(store)).isEqualTo(Errors.HEAP_FULL);
        assertThat(heap.ask("GET target")).isEqualTo(Reply.bulk("old"));
    }

    @ParameterizedTest
    @FieldSource("STORES")
    void onlyTheGrowthOverTheReplacedKeyCounts(String store) {
        for (int key = 0; key < 30; key++) {
            heap.ask("DEL filler:" + key);
        }
        assertThat(heap.ask("SET target " + "x".repeat(280 * KB))).isEqualTo(Reply.OK);
        assertThat(heap.ask(store)).isInstanceOf(Reply.Int.class);
    }

    @Test
    void aCopyReplacesTheKeyOfItsTargetDatabase() {
        assertThat(heap.ask("COPY set set DB 1")).isEqualTo(Errors.HEAP_FULL);
    }

    @ParameterizedTest
    @FieldSource("STORES")
    void aReplayIsNotRefused(String store) {
        assertThat(heap.replay(SmallHeap.request(store))).isInstanceOf(Reply.Int.class);
    }

    @Test
    void aTransactionIsNotRefused() {
        heap.ask("MULTI");
        heap.ask("COPY set copy");
        assertThat(ReplyText.of(heap.ask("EXEC"))).isEqualTo("[1]");
    }

    @ParameterizedTest
    @CsvSource({"allkeys-lru, false, true", "volatile-lru, true, true", "volatile-lru, false, false",
        "noeviction, true, false"})
    void aCacheThatCanEvictIsNotRefused(String policy, boolean hasTtl, boolean isStored) {
        heap.ask("CONFIG SET maxmemory 1gb maxmemory-policy " + policy);
        heap.ask(hasTtl ? "EXPIRE bits 100" : "PING");
        assertThat(heap.ask("COPY set copy")).isEqualTo(isStored ? Reply.integer(1) : Errors.HEAP_FULL);
    }

    @Test
    @NeedsLua
    void aScriptIsRefusedAtItsFirstWrite() {
        assertThat(eval("redis.call('GET', 'target') return redis.call('COPY', 'set', 'copy')")).contains("Java heap");
    }

    @Test
    @NeedsLua
    void aScriptThatHasWrittenIsNotRefused() {
        assertThat(eval("redis.call('DEL', 'copy') return redis.call('COPY', 'set', 'copy')")).isEqualTo("1");
    }

    @Test
    @NeedsLua
    void aScriptWithAllowOomIsNotRefused() {
        assertThat(eval("#!lua flags=allow-oom\nreturn redis.call('COPY', 'set', 'copy')")).isEqualTo("1");
    }

    @Test
    @NeedsLua
    void aScriptInATransactionIsNotRefused() {
        heap.ask("MULTI");
        eval("return redis.call('COPY', 'set', 'copy')");
        assertThat(ReplyText.of(heap.ask("EXEC"))).isEqualTo("[1]");
    }

    private String eval(String script) {
        return ReplyText.of(heap.ask(Request.of("EVAL", script, "0")));
    }
}
