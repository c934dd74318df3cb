package readis.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/// The `+monitor` event at startup queues job 1.
class ScriptQueueTest {

    private final ScriptedSentinel sentinel = new ScriptedSentinel(2, "notification-script m notify.sh");

    ScriptQueueTest() {
        sentinel.pass(100);
    }

    private String pending() {
        return sentinel.run("SENTINEL PENDING-SCRIPTS");
    }

    @Test
    void aScriptReceivesTheEventAndLeavesTheQueueOnSuccess() {
        sentinel.handle(new SentinelEvent.ScriptStarted(1, OptionalLong.of(42)));
        sentinel.pass(300);
        assertThat(pending()).isEqualTo(
                "argv=notify.sh +monitor master m a 6379 quorum 2 flags=running pid=42 run-time=300 retry-num=1");
        sentinel.handle(new SentinelEvent.ScriptEnded(1, 0, 0));
        assertThat(pending()).isEmpty();
        assertThat(sentinel.log).endsWith("+script-child 42", "-script-child 42 0 0");
        assertThat(sentinel.events).hasSize(1);
    }

    @Test
    void statusOneIsRetriedWithBackoffForTenAttempts() {
        sentinel.run("SENTINEL DEBUG script-retry-delay 100");
        for (long delay = 100; delay <= 25_600; delay *= 2) {
            sentinel.handle(new SentinelEvent.ScriptEnded(1, 1, 0));
            assertThat(pending()).contains("flags=scheduled pid=0 run-delay=" + delay + " ");
            sentinel.pass(delay);
        }
        sentinel.handle(new SentinelEvent.ScriptEnded(1, 1, 0));
        assertThat(sentinel.actions(SentinelAction.RunScript.class)).hasSize(10);
        assertThat(sentinel.events).endsWith("-script-error notify.sh 0 1");
    }

    @Test
    void aScriptThatCannotBeExecutedIsNotRetried() {
        sentinel.handle(new SentinelEvent.ScriptStarted(1, OptionalLong.empty()));
        assertThat(pending()).isEmpty();
        assertThat(sentinel.events).endsWith("-script-error notify.sh 0 2");
    }

    @Test
    void aSlowScriptIsKilledAndRetried() {
        assertThat(sentinel.await("-script-timeout")).isEqualTo(60_100);
        assertThat(sentinel.actions).contains(new SentinelAction.KillScript(1));
        sentinel.handle(new SentinelEvent.ScriptEnded(1, 0, 9));
        assertThat(pending()).contains("run-delay=30000");
    }

    @Test
    void theQueueAndTheNumberOfProcessesAreBounded() {
        sentinel.run("SENTINEL SET m" + " quorum 2".repeat(300));
        sentinel.pass(100);
        assertThat(sentinel.info()).contains("running_scripts:16\r", "queue_length:256\r");
        assertThat(pending()).startsWith("argv=notify.sh +monitor");
    }

    @Test
    void scriptsMayEndInAnyOrder() {
        sentinel.run("SENTINEL SET m quorum 3");
        sentinel.pass(100);
        sentinel.handle(new SentinelEvent.ScriptEnded(2, 0, 0));
        assertThat(pending()).contains("+monitor").doesNotContain("+set");
    }
}
