package readis.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.sentinel.ScriptedSentinel.id;
import static readis.sentinel.ScriptedSentinel.peer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The replies that clients and operators read.
class SentinelCommandsTest {

    private static final String LINK = "link-pending-commands=0 link-refcount=1 last-ping-sent=0 last-ok-ping-reply=200 "
            + "last-ping-reply=200 down-after-milliseconds=3000";

    private final ScriptedSentinel sentinel = new ScriptedSentinel(2, peer("y"), "known-replica m b 6379",
            "notification-script m n.sh", "client-reconfig-script m c.sh");

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            MYID                                    | xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx
            GET-MASTER-ADDR-BY-NAME n               | nil
            IS-MASTER-DOWN-BY-ADDR a 6380 1 ann     | 0 * 0
            IS-MASTER-DOWN-BY-ADDR a 6379 1 *       | 0 * 0
            IS-MASTER-DOWN-BY-ADDR a 6379 x ann     | ERR value is not an integer or out of range
            DEBUG ping-period 1                     | OK
            DEBUG ping-period 0                     | ERR Invalid argument '0' for SENTINEL DEBUG 'ping-period'
            DEBUG size 1                            | ERR Unknown option or number of arguments for SENTINEL DEBUG 'size'
            DEBUG ask-period | ERR Unknown option or number of arguments for SENTINEL DEBUG 'ask-period'
            INFO-CACHE m n m                        | m 0 nil 0 nil
            SIMULATE-FAILURE help                   | crash-after-election crash-after-promotion
            SIMULATE-FAILURE x                      | ERR Unknown failure simulation specified
            """)
    void replies(String subcommand, String expected) {
        assertThat(sentinel.run("SENTINEL " + subcommand)).isEqualTo(expected);
    }

    @Test
    void describesEveryKindOfInstance() {
        sentinel.stub("b").replicates("a",
                "master_link_status:down master_link_down_since_seconds:2 slave_repl_offset:7 run_id:" + id("b"));
        sentinel.pass(300);
        assertThat(sentinel.run("SENTINEL MASTERS")).isEqualTo("name=m ip=a port=6379 runid= flags=master " + LINK
                + " info-refresh=200 role-reported=master role-reported-time=300 config-epoch=0 num-slaves=1"
                + " num-other-sentinels=1 quorum=2 failover-timeout=20000 parallel-syncs=1 notification-script=n.sh"
                + " client-reconfig-script=c.sh");
        assertThat(sentinel.run("SENTINEL REPLICAS m")).isEqualTo("name=b:6379 ip=b port=6379 runid=" + id("b")
                + " flags=slave " + LINK + " info-refresh=200 role-reported=slave role-reported-time=300"
                + " master-link-down-time=2000 master-link-status=err master-host=a master-port=6379 slave-priority=100"
                + " slave-repl-offset=7 replica-announced=1");
        assertThat(sentinel.run("SENTINEL SENTINELS m")).isEqualTo("name=" + id("y") + " ip=y port=26379 runid=" + id("y")
                + " flags=sentinel " + LINK + " last-hello-message=300 voted-leader=? voted-leader-epoch=0");
        assertThat(sentinel.run("SENTINEL INFO-CACHE m")).startsWith("m 200 role:master 200 role:slave");
        assertThat(sentinel.run("SENTINEL DEBUG")).startsWith("INFO-PERIOD=10000 PING-PERIOD=1000");
        assertThat(sentinel.info()).contains("master0:name=m,status=ok,address=a:6379,slaves=1,sentinels=2");
    }

    @Test
    void clientsCannotPublishEventsOrChooseScripts() {
        assertThat(sentinel.run("PUBLISH +switch-master x")).startsWith("ERR Only HELLO");
        assertThat(sentinel.run("SENTINEL SET m notification-script other.sh")).contains("denied for security reasons");
    }
}
