package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import readis.build.NeedsLua;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.protocol.command.Errors;
import readis.protocol.command.Session;

/// What a server does at the limit and at the ceiling of its heap.
class HeapLimitTest {

    private static final int MB = 1 << 20;
    private static final int LIMIT = 16 * MB;
    private static final int CEILING = 18 * MB;
    private static final String VALUE = "x".repeat(10_000);
    private static final String POP_AND_STORE = "redis.call('SET', 'done', redis.call('LPOP', 'jobs')) return 1";

    private final SmallHeap heap = new SmallHeap(24 * MB);

    @ParameterizedTest
    @CsvSource({"0, allkeys-lru, false", "20mb, noeviction, false", "20mb, volatile-lru, false", "20mb, allkeys-lru, true",
        "1gb, allkeys-random, true"})
    void atTheLimitOnlyACacheEvicts(String maxmemory, String policy, boolean evicts) {
        heap.ask("CONFIG SET maxmemory " + maxmemory + " maxmemory-policy " + policy);
        for (int key = 0; key < 3000; key++) {
            Reply expected = evicts || used() <= LIMIT ? Reply.OK : Errors.HEAP_FULL;
            assertThat(heap.ask(Request.of("SET", "key:" + key, VALUE))).isEqualTo(expected);
        }
        assertThat(used()).isBetween(LIMIT - 20_000L, LIMIT + 20_000L);
    }

    /// A table that shrinks allocates its successor first, so evicting a tagged key can add to the count.
    @Test
    void aCacheIsNotRefusedWhenEvictionTakesMemory() {
        heap.ask("CONFIG SET maxmemory 1gb maxmemory-policy volatile-ttl");
        for (int key = 0; key < 2000; key++) {
            heap.ask("SET tagged:" + key + " v EX 100");
            assertThat(heap.ask("TAG tagged:" + key + " t")).isEqualTo(Reply.integer(1));
        }
        fillTo(LIMIT - MB);
        for (int key = 0; key < 30_000; key++) {
            assertThat(heap.ask("SET key:" + key + " v EX 1000")).isEqualTo(Reply.OK);
        }
        assertThat(used()).isBetween(LIMIT - 100_000L, LIMIT + 100_000L);
    }

    @Test
    void betweenTheMarksItRefusesWhatMaxmemoryWould() {
        heap.ask("RPUSH jobs a");
        fillTo(LIMIT);
        assertThat(heap.ask("SET k v")).isEqualTo(Errors.HEAP_FULL);
        assertThat(heap.ask("EXPIRE jobs 100")).isEqualTo(Reply.integer(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"DEL jobs", "UNLINK jobs", "LPOP jobs", "LTRIM jobs 1 0", "FLUSHDB"})
    void aDeletionWorksAboveTheCeiling(String deletion) {
        heap.ask("RPUSH jobs a");
        fillTo(CEILING);
        heap.ask(deletion);
        assertThat(heap.ask("EXISTS jobs")).isEqualTo(Reply.integer(0));
    }

    @Test
    void aTransactionThatWasQueuedEarlierAddsNothingAboveTheCeiling() {
        heap.ask("SET k v");
        heap.ask("MULTI");
        heap.ask("EXPIRE k 100");
        fillTo(CEILING);
        assertThat(ReplyText.of(heap.ask("EXEC"))).contains("EXECABORT", "Java heap");
        assertThat(heap.ask("TTL k")).isEqualTo(Reply.integer(-1));
    }

    @Test
    @NeedsLua
    void aScriptThatHasDeletedMayStoreBetweenTheMarks() {
        heap.ask("RPUSH jobs a");
        fillTo(LIMIT);
        assertThat(eval("redis.pcall('SET', 'k', 'v') return redis.call('SET', 'k', 'v')")).contains("Java heap");
        assertThat(eval(POP_AND_STORE)).isEqualTo("1");
    }

    @Test
    @NeedsLua
    void aScriptThatBeginsAboveTheCeilingWritesOnlyWithAllowOom() {
        heap.ask("RPUSH jobs a");
        fillTo(CEILING);
        assertThat(eval(POP_AND_STORE)).contains("Java heap");
        assertThat(eval("return redis.call('LLEN', 'jobs')")).isEqualTo("1");
        assertThat(eval("#!lua flags=allow-oom\n" + POP_AND_STORE)).isEqualTo("1");
        assertThat(heap.ask("GET done")).isEqualTo(Reply.bulk("a"));
    }

    @Test
    @NeedsLua
    void aScriptThatCrossesTheCeilingIsStoppedOnlyAfterAMegabyte() {
        heap.ask("RPUSH jobs a");
        fillTo(CEILING - 100_000);
        long before = used();
        assertThat(eval("redis.call('LPOP', 'jobs') for i = 1, 1000 do redis.call('SET', i, ('x'):rep(10000)) end"))
                .contains("Java heap");
        assertThat(used() - before).isBetween((long) MB, MB + 50_000L);
    }

    @Test
    @NeedsLua
    void noScriptIsCachedAboveTheCeiling() {
        fillTo(CEILING);
        assertThat(heap.ask("SCRIPT LOAD 'return 1'")).isEqualTo(Errors.HEAP_FULL);
        assertThat(eval("return 1")).isEqualTo("1");
        assertThat(ReplyText.of(heap.ask("INFO memory"))).contains("number_of_cached_scripts:0");
    }

    @Test
    @NeedsLua
    void aReplayedScriptIsNeverRefused() {
        fillTo(CEILING);
        heap.ask("SET k refused");
        heap.replay(Request.of("EVAL", "redis.call('SET', 'k', 'v') redis.call('SETRANGE', 'r', 99999, 'x')", "0"));
        assertThat(heap.ask("GET k")).isEqualTo(Reply.bulk("v"));
        assertThat(heap.ask("STRLEN r")).isEqualTo(Reply.integer(100_000));
    }

    @Test
    @NeedsLua
    void aScriptThatOnlyDeletesIsToldToUseAPlainCommand() {
        fillTo(CEILING);
        assertThat(eval("return redis.call('DEL', 'filler:0')")).contains("a plain command, such as DEL");
        assertThat(heap.ask("DEL filler:0")).isEqualTo(Reply.integer(1));
    }

    @Test
    @NeedsLua
    void aScriptWritesWhileEvictionIsUnfinished() {
        fillTo(CEILING + MB);
        heap.server.keyspace().listen(_ -> heap.time.advance(Duration.ofMillis(1)));
        heap.ask("CONFIG SET maxmemory 1gb maxmemory-policy allkeys-lru");
        assertThat(eval("return redis.call('SET', 'k', 'v')")).isEqualTo("OK");
        assertThat(used()).as("eviction ran out of time").isGreaterThan(CEILING);
    }

    /// MULTI is one of the commands that other clients may send during a busy script.
    @Test
    @NeedsLua
    void anotherClientsCommandDuringABusyScriptDoesNotStopATransactionMidway() {
        Session other = heap.server.newSession();
        heap.addCommand("stall", () -> heap.server.dispatch(other, Request.of("MULTI")));
        fillTo(LIMIT - 100_000);
        heap.ask("MULTI");
        heap.ask("SETRANGE crosses 200000 x");
        eval("redis.call('STALL') return redis.call('SET', 'k', 'v')");
        assertThat(ReplyText.of(heap.ask("EXEC"))).isEqualTo("[200001 OK]");
    }

    @Test
    void aCacheEvictsNothingForItsBacklog() {
        heap.ask("CONFIG SET maxmemory 1gb maxmemory-policy allkeys-lru repl-backlog-size 4mb");
        heap.server.dispatch(heap.server.newSession(), Request.of("PSYNC", "?", "-1"));
        for (int key = 0; key < 3000; key++) {
            heap.ask(Request.of("SET", "key:" + key, VALUE));
        }
        assertThat(ReplyText.of(heap.ask("INFO replication"))).contains("repl_backlog_active:1");
        assertThat(used()).isBetween(LIMIT - 100_000L, LIMIT + 100_000L);
    }

    private String eval(String script) {
        return ReplyText.of(heap.ask(Request.of("EVAL", script, "0")));
    }

    private long used() {
        return heap.used();
    }

    private void fillTo(long bytes) {
        heap.fillTo(bytes);
    }
}
