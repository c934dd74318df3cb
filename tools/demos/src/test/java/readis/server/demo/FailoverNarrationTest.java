package readis.server.demo;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FailoverNarrationTest {

    private static final String REPLICA = "slave 127.0.0.1:7001 127.0.0.1 7001 @ demo 127.0.0.1 7002";

    private final FailoverNarration narration = new FailoverNarration();

    @Test
    void onlyANodeThatReportsTheMasterRoleIsCalledAMaster() {
        assertThat(narration.describe("-sdown", REPLICA)).contains("Port 7001 is reachable again.");
        assertThat(narration.describe("+convert-to-slave", REPLICA).orElseThrow()).contains("7001 still acts as a master");
    }

    @Test
    void anEventIsDescribedOncePerFailover() {
        assertThat(narration.describe("+selected-slave", REPLICA)).isPresent();
        assertThat(narration.describe("+selected-slave", REPLICA)).isEmpty();
        narration.reset();
        assertThat(narration.describe("+selected-slave", REPLICA)).isPresent();
    }
}
