package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import readis.protocol.Reply;

class ReplicaStatusTest {

    private static String shown(String fields) {
        return ReplicaStatus.of(Reply.bulk("# Replication\r\n" + fields.replace(" ", "\r\n") + "\r\n"));
    }

    @Test
    void usage() {
        assertThat(shown("role:master connected_slaves:0")).isEmpty();
        assertThat(shown("role:master connected_slaves:2")).isEqualTo("(master)");
        assertThat(shown("role:slave master_link_status:up slave_read_repl_offset:7 slave_repl_offset:7"))
                .isEqualTo("(replica)");
        assertThat(shown("role:slave master_link_status:up slave_read_repl_offset:70 slave_repl_offset:7"))
                .isEqualTo("(replica, 63 bytes behind)");
        assertThat(shown("role:slave master_link_status:down")).isEqualTo("(replica, link down)");
        assertThat(shown("role:slave master_link_status:down master_link_down_since_seconds:12"))
                .isEqualTo("(replica, link down for 12 s)");
    }

    @Test
    void whoDoesNotTellIsTakenForAMaster() {
        assertThat(ReplicaStatus.of(Reply.error("NOPERM"))).isEmpty();
        assertThat(ReplicaStatus.of(Reply.OK)).isEmpty();
    }
}
