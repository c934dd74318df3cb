package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.build.Await;
import readis.protocol.Reply;
import readis.server.TestServer;
import readis.server.WireClient;

/// Namespaces are persisted and replicated, and a promoted replica enforces them.
class NamespacesInFilesTest {

    @TempDir
    private Path one;
    @TempDir
    private Path two;

    private TestServer start(Path folder) {
        return TestServer.startOnSystemClock("--dir", folder.toString(), "--appendonly", "yes", "--enable-debug-command",
                "yes", "--repl-diskless-sync-delay", "0");
    }

    @Test
    void namespacesComeBack() {
        try (TestServer server = start(one); WireClient client = server.connect()) {
            client.call("NSCREATE gone");
            client.call("NSCREATE shop MAXKEYS 9 MAXMEMORY 1mb TTL 100");
            client.call("NSLIMIT shop MAXKEYS 1");
            client.call("NSDEL gone");
            client.call("NSUSE shop");
            client.call("SET a 1");
            for (String reload : new String[] {"DEBUG RELOAD", "DEBUG LOADAOF", "DEBUG RELOAD"}) {
                assertThat(client.call(reload)).isEqualTo(Reply.OK);
                isTheShop(client, reload);
            }
        }
    }

    private static void isTheShop(WireClient client, String moment) {
        assertThat(client.call("NAMESPACES")).as(moment).isEqualTo(Reply.array(Reply.bulk("shop")));
        assertThat(client.call("NSINFO shop").toString()).as(moment).contains("value=2", "value=1048576", "value=100");
        assertThat(client.call("NSUSE shop")).isEqualTo(Reply.integer(2));
        assertThat(client.call("TTL a").toString()).as(moment).containsPattern("value=(100|9\\d)");
        assertThat(client.call("SET b 1").toString()).as(moment).contains("NSFULL");
    }

    @Test
    void aReplicaThatBecomesAMasterGoesOn() {
        try (TestServer master = start(one); TestServer replica = start(two);
                WireClient client = master.connect(); WireClient other = replica.connect()) {
            client.call("NSCREATE gone");
            client.call("NSCREATE shop MAXMEMORY 1mb TTL 100");
            other.call("REPLICAOF 127.0.0.1 " + master.port());
            await(other, "INFO replication", "master_link_status:up");
            client.call("NSLIMIT shop MAXKEYS 1");
            client.call("NSDEL gone");
            client.call("NSUSE shop");
            client.call("SET a 1");
            await(other, "INFO keyspace", "db2:keys=1,expires=1");
            assertThat(other.call("NSCREATE more").toString()).contains("READONLY");
            assertThat(other.call("REPLICAOF NO ONE")).isEqualTo(Reply.OK);
            isTheShop(other, "after the failover");
        }
    }

    private static void await(WireClient client, String question, String answer) {
        Await.await(() -> client.call(question).toString().contains(answer));
    }
}
