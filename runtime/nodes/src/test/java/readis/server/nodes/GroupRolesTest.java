package readis.server.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import readis.server.config.NodeSettings;

/// The nodes have the ports from 7000 on, and the first is the declared master.
class GroupRolesTest {

    private static final String NOTHING = "save: ''";
    private static final String SNAPSHOTS = "appendonly: no";
    private static final String AOF = "save: '', appendonly: yes";

    @TempDir
    private Path folder;

    static Stream<List<String>> mixes() {
        List<String> kinds = List.of(NOTHING, SNAPSHOTS, AOF);
        return kinds.stream().flatMap(first -> kinds.stream().flatMap(second -> Stream.concat(
                Stream.of(List.of(first, second)), kinds.stream().map(third -> List.of(first, second, third)))));
    }

    @ParameterizedTest
    @MethodSource("mixes")
    void aMasterWithoutPersistenceIsReportedAtFirstAndRefusedOnceAReplicaHasData(List<String> mix) throws IOException {
        String nodes = nodes(mix.toArray(String[]::new));
        boolean storesData = !mix.stream().allMatch(NOTHING::equals);
        int expectedWarnings = storesData && mix.getFirst().equals(NOTHING) ? 1 : 0;
        assertThat(check(nodes)).hasSize(expectedWarnings).allMatch(text -> text.startsWith("master 7000 persists nothing"));
        run(nodes);
        if (expectedWarnings > 0) {
            assertThatThrownBy(() -> check(nodes)).hasMessageContaining("node 7000 is the master");
        } else {
            assertThat(check(nodes)).isEmpty();
        }

        failOver();
        if (storesData && mix.get(1).equals(NOTHING)) {
            assertRefused(nodes);
        } else {
            assertThat(check(nodes)).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {SNAPSHOTS, AOF})
    void turningPersistenceOnAfterwardsBringsNoDataBack(String settings) throws IOException {
        run(nodes(AOF, NOTHING));
        failOver();
        assertRefused(nodes(AOF, settings));
    }

    @Test
    void theAdviceCoversAnAofThatWouldNoLongerBeLoaded() throws IOException {
        run(nodes(AOF, AOF));
        failOver();
        assertThatThrownBy(() -> check(nodes(SNAPSHOTS, SNAPSHOTS)))
                .hasMessageContaining("the same 'appendonly' as in its last run");
    }

    @Test
    void aFirstStartWithTheAofLoadsTheSnapshot() throws IOException {
        run(nodes(SNAPSHOTS, SNAPSHOTS));
        assertThat(check(nodes(AOF, AOF))).isEmpty();
    }

    @Test
    void aSnapshotDoesNotMakeUpForALostAof() throws IOException {
        String nodes = nodes("appendonly: yes", "appendonly: yes");
        run(nodes);
        Files.move(folder.resolve("7000/appendonlydir"), folder.resolve("lost"));
        assertThatThrownBy(() -> check(nodes)).hasMessageContainingAll("node 7000 is the master", "stored by 7001");
    }

    @Test
    void anEmptyAofIsNoData() throws IOException {
        run(nodes(NOTHING, AOF));
        Files.writeString(folder.resolve("7001/appendonlydir/appendonly.aof.1.incr.aof"), "");
        assertThat(check(nodes(AOF, AOF))).isEmpty();
    }

    @Test
    void aMasterWhoseSnapshotIsMissingHasNoData() throws IOException {
        String nodes = nodes(SNAPSHOTS, SNAPSHOTS);
        run(nodes);
        failOver();
        Files.delete(folder.resolve("7001/dump.rdb"));
        assertRefused(nodes);
        assertThatThrownBy(() -> check("{port: 7000, role: replica}, {port: 7001}"))
                .hasMessageContaining("node 7001 is the master");
        Files.delete(folder.resolve("7000/dump.rdb"));
        assertThat(check(nodes)).as("nothing is left to overwrite").isEmpty();
    }

    @Test
    void savingAtShutdownCountsAsPersistence() throws IOException {
        String nodes = nodes(AOF, NOTHING + ", shutdown-on-sigterm: save");
        run(nodes);
        failOver();
        assertThat(check(nodes)).isEmpty();
    }

    @Test
    void aPromotionAfterFollowingAnOutsideMasterIsASavedRole() throws IOException {
        String nodes = nodes(NOTHING + ", replicaof: 127.0.0.1 6000", AOF);
        run(nodes);
        assertThat(check(nodes)).isEmpty();
        saveRole(7000, "no one");
        assertThatThrownBy(() -> check(nodes)).hasMessageContainingAll("node 7000 is the master", "stored by 7001");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{port: 7000}", "{port: 7000}, {port: 7002, role: replica}",
        "{port: 7000}, {port: 7009, role: replica}"})
    void removingThePromotedNodeIsReported(String remaining) throws IOException {
        run(nodes(SNAPSHOTS, SNAPSHOTS, SNAPSHOTS));
        failOver();
        assertThat(check(remaining)).singleElement().asString().startsWith("no node is a master. Send REPLICAOF NO ONE");
    }

    @Test
    void savedRolesThatDisagreeAreReported() throws IOException {
        String nodes = nodes(SNAPSHOTS, SNAPSHOTS);
        run(nodes);
        saveRole(7001, "no one");
        assertThat(check(nodes)).singleElement().asString().startsWith("several nodes are masters");
        saveRole(7000, "127.0.0.1 7002");
        assertThat(check(nodes)).singleElement().asString().startsWith("the saved master of 7000 is not a node")
                .as("the remaining master may be empty").contains("whose data you want to keep");
        saveRole(7000, "127.0.0.1 7001");
        saveRole(7001, "127.0.0.1 7000");
        assertThat(check(nodes)).singleElement().asString().startsWith("no node is a master");
        assertThat(check("{port: 7000, shard: a}, {port: 7001, shard: b}")).isEmpty();
    }

    private void assertRefused(String nodes) {
        assertThatThrownBy(() -> check(nodes))
                .hasMessageContainingAll("node 7001 is the master", folder.resolve("7000/generated.conf").toString());
    }

    private static String nodes(String... settings) {
        return IntStream.range(0, settings.length)
                .mapToObj(i -> "{port: %s, role: %s, %s}".formatted(7000 + i, i == 0 ? "master" : "replica", settings[i]))
                .collect(Collectors.joining(", "));
    }

    /// Leaves the files of a run. Any node may have a snapshot from a full sync.
    private void run(String nodes) throws IOException {
        for (NodeConfigFile file : read(nodes)) {
            file.write();
            Files.writeString(file.path().resolveSibling("dump.rdb"), "keys");
            if (file.node().value("appendonly").orElse("no").equals("yes")) {
                Path log = Files.createDirectory(file.path().resolveSibling("appendonlydir"));
                Files.createFile(log.resolve("appendonly.aof.manifest"));
                Files.writeString(log.resolve("appendonly.aof.1.incr.aof"), "writes");
            }
        }
    }

    private void failOver() throws IOException {
        saveRole(7000, "127.0.0.1 7001");
        saveRole(7001, "no one");
    }

    private void saveRole(int port, String master) throws IOException {
        Files.writeString(folder.resolve(port + "/generated.conf"), "replicaof " + master + "\n", StandardOpenOption.APPEND);
    }

    /// The warnings of a start, unless it is refused.
    private List<String> check(String nodes) throws IOException {
        GroupRoles roles = new GroupRoles(read(nodes));
        roles.requireNoOverwrite();
        return roles.warnings();
    }

    private List<NodeConfigFile> read(String nodes) throws IOException {
        String yaml = "dir: '%s'\nnodes: [%s]".formatted(folder.toString().replace("'", "''"), nodes);
        List<NodeSettings> group = NodeSettings.ofFile(Files.writeString(folder.resolve("nodes.yaml"), yaml)).orElseThrow();
        List<NodeConfigFile> files = new ArrayList<>();
        for (NodeSettings node : group) {
            files.add(new NodeConfigFile(node, group));
        }
        return files;
    }
}
