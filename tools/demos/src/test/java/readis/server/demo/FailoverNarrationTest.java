package readis.server.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FailoverNarrationTest {

    private static final String REPLICA = "slave 127.0.0.1:7001 127.0.0.1 7001 @ demo 127.0.0.1 7002";
    private static final String MASTER = "master demo 127.0.0.1 7000";

    private final FailoverNarration narration = new FailoverNarration(3);

    @Test
    void onlyANodeThatReportsTheMasterRoleIsCalledAMaster() {
        assertThat(narration.describe(7003, "-sdown", REPLICA)).contains("Port 7001 is reachable again.");
        assertThat(narration.describe(7003, "+convert-to-slave", REPLICA).orElseThrow())
                .contains("7001 still acts as a master");
    }

    @Test
    void anEventIsDescribedOncePerFailover() {
        assertThat(narration.describe(7003, "+selected-slave", REPLICA)).isPresent();
        assertThat(narration.describe(7003, "+selected-slave", REPLICA)).isEmpty();
        narration.reset();
        assertThat(narration.describe(7003, "+selected-slave", REPLICA)).isPresent();
    }

    @Test
    void aSplitVoteIsReportedOnceWithItsTally() {
        List<Integer> sentinels = List.of(7003, 7004, 7005);
        for (int port : sentinels) {
            narration.introduce(port, "id" + port);
            narration.describe(port, "+new-epoch", "4");
            assertThat(narration.describe(port, "+try-failover", MASTER).orElseThrow())
                    .contains(port + " starts", "epoch 4");
            narration.describe(port, "+vote-for-leader", "id" + port + " 4");
        }
        assertThat(sentinels.stream()
                .flatMap(port -> narration.describe(port, "-failover-abort-not-elected", MASTER).stream()))
                .singleElement().asString()
                .startsWith("The election in epoch 4 fails: the vote is split (7003 has 1, 7004 has 1, 7005 has 1;");
    }
}
