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

/// A node that imports a slot holds keys that SCAN returns, but for which it redirects clients to the slot's owner.
class MigratingSlotPagesTest {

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
        }
    }

    private static AdminHarness node(Path folder, int busPort) {
        return new AdminHarness("--dir", folder.toString(), "--cluster-enabled", "yes",
                "--cluster-port", String.valueOf(busPort), "--cluster-node-timeout", "3600000");
    }

    private static void awaitCluster(List<AdminHarness> nodes) {
        await(() -> {
            nodes.forEach(node -> node.server().clock().advance(Duration.ofMillis(100)));
            return nodes.stream().allMatch(node -> node.call("CLUSTER INFO").toString().contains("cluster_state:ok"));
        });
    }

    private static void assertOk(AdminHarness node, String line) {
        assertThat(node.call(line)).as(line).isEqualTo(Reply.OK);
    }

    private static List<String> keys(AdminHarness node, String path, String field) {
        JSONArray rows = node.get(path).getJSONArray(field);
        return IntStream.range(0, rows.length()).mapToObj(row -> rows.getJSONObject(row).getString("key")).toList();
    }
}
