package readis.server.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.json.JSONArray;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.protocol.Reply;
import readis.server.nodes.FreePorts;

/// A replica, and a node that imports a slot, hold keys that SCAN returns, but for which they redirect clients.
class ClusterKeyPagesTest {

    @Test
    void anImportingNodeListsTheKeysThatItServes(@TempDir Path sourceFolder, @TempDir Path targetFolder) {
        int targetBus = FreePorts.next();
        try (AdminHarness source = node(sourceFolder, FreePorts.next());
                AdminHarness target = node(targetFolder, targetBus)) {
            assertOk(source, "CLUSTER ADDSLOTSRANGE 0 8191");
            assertOk(target, "CLUSTER ADDSLOTSRANGE 8192 16383");
            assertOk(source, "CLUSTER MEET 127.0.0.1 " + target.server().port() + " " + targetBus);
            awaitCluster(List.of(source, target));
            // The key a is in slot 15495, and b in slot 3300.
            assertOk(target, "SETTAG a own t");
            assertOk(source, "SETTAG b moving t");
            assertOk(target, "CLUSTER SETSLOT 3300 IMPORTING " + Excerpt.bytes(source.call("CLUSTER MYID")));
            assertOk(source, "CLUSTER SETSLOT 3300 MIGRATING " + Excerpt.bytes(target.call("CLUSTER MYID")));
            assertOk(source, "MIGRATE 127.0.0.1 " + target.server().port() + " b 0 30000");

            assertThat(target.call("DBSIZE")).isEqualTo(new Reply.Int(2));
            assertThat(keys(target, "/keys", "keys")).containsExactly("a");
            assertThat(keys(target, "/tags?tag=t", "keys")).containsExactly("a");
            assertThat(keys(target, "/memory", "largest")).containsExactly("a");
            assertThat(target.send(target.request("/key?key=b")).body()).contains("MOVED 3300");
            assertThat(source.send(source.request("/key?key=b")).body()).contains("ASK 3300");

            assertOk(target, "ACL SETUSER default -readonly");
            assertThat(keys(target, "/keys", "keys")).containsExactly("a");
        }
    }

    @Test
    void aReplicaListsItsKeysOrNamesTheMissingPermission(@TempDir Path masterFolder, @TempDir Path replicaFolder) {
        int replicaBus = FreePorts.next();
        try (AdminHarness master = node(masterFolder, FreePorts.next());
                AdminHarness replica = node(replicaFolder, replicaBus)) {
            assertOk(master, "CLUSTER ADDSLOTSRANGE 0 16383");
            assertOk(master, "CLUSTER MEET 127.0.0.1 " + replica.server().port() + " " + replicaBus);
            awaitCluster(List.of(master, replica));
            assertOk(master, "SET a 1");
            assertOk(replica, "CLUSTER REPLICATE " + Excerpt.bytes(master.call("CLUSTER MYID")));
            await(() -> {
                advance(List.of(master, replica));
                return replica.call("INFO replication").toString().contains("master_link_status:up");
            });
            assertThat(keys(replica, "/keys", "keys")).containsExactly("a");

            assertOk(replica, "ACL SETUSER default -@all +@read");
            assertThat(replica.send(replica.request("/keys")).body()).contains("NOPERM", "'readonly'");
        }
    }

    static AdminHarness node(Path folder, int busPort) {
        return new AdminHarness("--dir", folder.toString(), "--cluster-enabled", "yes",
                "--cluster-port", String.valueOf(busPort), "--cluster-node-timeout", "3600000",
                "--repl-diskless-sync-delay", "0");
    }

    static void awaitCluster(List<AdminHarness> nodes) {
        await(() -> {
            advance(nodes);
            return nodes.stream().allMatch(node -> node.call("CLUSTER INFO").toString().contains("cluster_state:ok"));
        });
    }

    private static void advance(List<AdminHarness> nodes) {
        nodes.forEach(node -> node.server().clock().advance(Duration.ofMillis(100)));
    }

    private static void assertOk(AdminHarness node, String line) {
        assertThat(node.call(line)).as(line).isEqualTo(Reply.OK);
    }

    private static List<String> keys(AdminHarness node, String path, String field) {
        JSONArray rows = node.get(path).getJSONArray(field);
        return IntStream.range(0, rows.length()).mapToObj(row -> rows.getJSONObject(row).getString("key")).toList();
    }
}
