package readis.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.build.NeedsLua;

/// What a test server leaves in a `dir` of the test's own, as in a test of a restart.
@Timeout(value = 40, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DurabilityTest {

    @TempDir
    private Path folder;

    private TestRedisBuilder settings() {
        return TestRedis.builder().config("dir", folder.toString()).config("appendfsync", "always");
    }

    @Test
    void aWriteIsInTheAofWhenCallReturns() throws IOException {
        try (TestRedis redis = settings().config("appendonly", "yes").start()) {
            for (int i = 0; i < 100; i++) {
                redis.call("SET", "k", "value" + i);
                assertThat(Files.readString(folder.resolve("appendonlydir/appendonly.aof.1.incr.aof")))
                        .endsWith("value" + i + "\r\n");
            }
        }
    }

    @Test
    void aReplicaDoesNotShareItsMastersFolder() {
        TestRedisBuilder settings = settings().config("appendonly", "yes").replicas(1);
        try (TestRedis redis = settings.start()) {
            redis.call("INCR", "k");
        }
        try (TestRedis redis = settings.start()) {
            assertThat(redis.replicas().getFirst().call("GET", "k")).isEqualTo("1");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"appendonly yes", "save 3600 1"})
    @NeedsLua
    void closeKeepsNoneOfABusyScript(String persistence) {
        closeDuringATransfer(settings().config(persistence).config("busy-reply-threshold 10"));
    }

    @Test
    @Tag("ci")
    @NeedsLua
    void closeKeepsNoneOfAScriptThatNeverBecomesBusy() {
        closeDuringATransfer(settings().config("appendonly yes").config("busy-reply-threshold 0"));
    }

    private static void closeDuringATransfer(TestRedisBuilder settings) {
        TestRedis first = settings.start();
        try (RawClient client = new RawClient(first)) {
            first.call("MSET", "ann", 100, "bob", 0);
            first.call("SAVE");
            client.send("EVAL \"redis.call('DECRBY', 'ann', 100) while true do end\" 0");
            await(() -> !first.commands().isEmpty());
            first.close();
        }
        try (TestRedis redis = settings.start()) {
            assertThat(redis.call("MGET", "ann", "bob")).isEqualTo(List.of("100", "0"));
        }
    }
}
