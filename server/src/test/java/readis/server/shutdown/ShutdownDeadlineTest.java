package readis.server.shutdown;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import readis.server.SteppedServer;

class ShutdownDeadlineTest {

    @Test
    void theWaitForReplicasFollowsAClockThatIsSetBack() {
        SteppedServer server = SteppedServer.started();
        server.dial().send("PSYNC ? -1");
        server.settleAfter(100);
        server.shutdown.shiftDeadline(-1000);
        server.run("SET k v");
        server.connect().send("SHUTDOWN");

        server.shutdown.shiftDeadline(-3000);

        assertThat(server.info("shutdown_in_milliseconds")).isEqualTo("7000");
    }
}
