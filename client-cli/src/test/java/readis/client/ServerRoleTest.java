package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import readis.protocol.Reply;
import readis.protocol.Request;

class ServerRoleTest {

    private static final Reply LINK_DOWN = Reply.bulk("role:slave\r\nmaster_link_status:down\r\n");

    private final ServerRole role = new ServerRole();

    private String after(String line, Reply reply) {
        role.observe(Request.of(line.split(" ")), reply);
        return role.text();
    }

    @Test
    void usage() {
        assertThat(after("INFO replication", LINK_DOWN)).isEqualTo("(replica, link down)");
        assertThat(after("INFO keyspace", Reply.bulk("# Keyspace\r\n"))).isEqualTo("(replica)");
        assertThat(after("REPLICAOF NO ONE", Reply.OK)).isEmpty();
        assertThat(after("REPLICAOF host 1", Reply.simple("QUEUED"))).isEmpty();
        assertThat(after("CLUSTER REPLICATE id", Reply.OK)).isEqualTo("(replica)");
    }

    @Test
    void aChangeByAnotherClientShowsInLaterReplies() {
        assertThat(after("GET k", LINK_DOWN)).isEmpty();
        assertThat(after("SET k v", Reply.error("READONLY no writes"))).isEqualTo("(replica)");
        assertThat(after("ROLE", Reply.array(Reply.bulk("master"), new Reply.Int(0), Reply.array()))).isEmpty();
        assertThat(after("ROLE", Reply.array(Reply.bulk("master"), new Reply.Int(0), Reply.array(Reply.array()))))
                .isEqualTo("(master)");
    }

    @Test
    void onlyARefusedQueryIsRepeatedAfterALogin() {
        after("INFO replication", Reply.error("NOAUTH"));
        after("AUTH wrong", Reply.error("WRONGPASS"));
        assertThat(role.isQueryDue()).isFalse();
        after("AUTH secret", Reply.OK);
        assertThat(role.isQueryDue()).isTrue();
        after("INFO replication", LINK_DOWN);
        after("AUTH secret", Reply.OK);
        assertThat(role.isQueryDue()).isFalse();
    }
}
