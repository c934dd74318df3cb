package readis.server.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.build.NotOnWindows;
import readis.server.config.NodeSettings;

class NodeConfigFileTest {

    private static final String PAIR = "nodes: [{port: 7000}, {port: 7001, role: replica}]\n";

    @TempDir
    private Path folder;

    @Test
    void onlyTheRoleSurvivesARewrite() throws IOException {
        failOver(generate(PAIR + "hz: 20\nuser: [app, on]"));
        List<NodeConfigFile> files = generate(PAIR + "requirepass: \"a\\nb\"\nbind: 127.0.0.2");
        assertThat(files).extracting(NodeConfigFile::role).containsExactly("replica of 127.0.0.2:7001", "master");
        assertThat(files.getFirst().path()).content().contains("requirepass \"a\\nb\"", "masterauth \"a\\nb\"")
                .doesNotContain("\nhz ", "\nuser ");
        assertThat(files.getFirst().droppedRestrictions()).containsExactly("user app");
    }

    @Test
    @NotOnWindows("files have no POSIX permissions")
    void aRewrittenFileIsPrivate() throws IOException {
        failOver(generate(PAIR));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(generate(PAIR).getFirst().path())))
                .isEqualTo("rw-------");
    }

    @Test
    void theRolesSurviveAnEditorsByteOrderMark() throws IOException {
        List<NodeConfigFile> files = generate(PAIR);
        failOver(files);
        for (NodeConfigFile file : files) {
            Files.writeString(file.path(), "\uFEFF" + Files.readString(file.path()));
        }
        assertThat(generate(PAIR)).extracting(NodeConfigFile::role).containsExactly("replica of 7001", "master");
    }

    @Test
    void declaringAnotherMasterResetsTheRoles() throws IOException {
        generate(PAIR);
        assertThat(generate("nodes: [{port: 7000, role: replica}, {port: 7001}]")).extracting(NodeConfigFile::role)
                .containsExactly("replica of 7001", "master");
    }

    @Test
    void aSavedRoleOverridesAnUnchangedReplicaof() throws IOException {
        String nodes = "nodes: [{port: 7000, replicaof: no one}, {port: 7001, role: replica, replicaof: 127.0.0.1 7000}]";
        List<NodeConfigFile> files = generate(nodes);
        saveRole(files.getFirst(), "127.0.0.1 7001");
        saveRole(files.getLast(), "no one");
        assertThat(generate(nodes)).extracting(NodeConfigFile::role).containsExactly("replica of 7001", "master");
        assertThat(generate(nodes)).as("at the next start too").extracting(NodeConfigFile::role)
                .containsExactly("replica of 7001", "master");
        assertThat(generate(nodes.replace("1 7000", "1 6000")).getLast().role()).isEqualTo("replica of 6000");
    }

    private static void saveRole(NodeConfigFile file, String master) throws IOException {
        Files.writeString(file.path(), "replicaof " + master + "\n", StandardOpenOption.APPEND);
    }

    @Test
    void aRemovedReplicaofNoLongerApplies() throws IOException {
        assertThat(generate("nodes: [{port: 7000, replicaof: 127.0.0.1 6000}]").getFirst().role())
                .isEqualTo("replica of 6000");
        assertThat(generate(PAIR).getFirst().role()).isEqualTo("master");
    }

    @Test
    void anExistingRedisConfSuppliesTheRoleAndIsKept() throws IOException {
        String text = "requirepass old\nreplicaof 127.0.0.1 7001\n";
        Path existing = Files.writeString(Files.createDirectory(folder.resolve("7000")).resolve("redis.conf"), text);
        Files.createFile(Files.createDirectory(folder.resolve("7001")).resolve("redis.conf"));
        assertThat(generate(PAIR).getFirst().droppedRestrictions()).containsExactly("requirepass");
        assertThat(generate(PAIR)).extracting(NodeConfigFile::role).containsExactly("replica of 7001", "master");
        assertThat(existing).hasContent(text);
    }

    @Test
    void inputFilesAreFoundInTheNodesFolderOrInDir() throws IOException {
        Path shared = Files.createFile(folder.resolve("users.acl"));
        Path own = Files.createFile(Files.createDirectory(folder.resolve("7001")).resolve("users.acl"));
        Files.writeString(folder.resolve("common.inc"), "aclfile users.acl");
        List<NodeConfigFile> files = generate(PAIR + "include: common.inc");
        assertThat(files.getFirst().path()).content().contains(escaped(shared));
        assertThat(files.getLast().path()).content().contains(escaped(own));
    }

    private static String escaped(Path file) {
        return file.toString().replace("\\", "\\\\");
    }

    @Test
    void aNodeWithOnlyATlsPortUsesTlsOnEveryLink() throws IOException {
        Path key = Files.createFile(folder.resolve("redis.key"));
        assertThat(generate(PAIR.replace("port", "tls-port") + "tls-key-file: redis.key").getLast().path()).content()
                .contains("\nport 0\n", "tls-replication yes", "replicaof 127.0.0.1 7000", escaped(key))
                .doesNotContain("\nport 7001");
    }

    @Test
    void aTlsReplicaFollowsTheTlsPortUntilTheYamlChanges() throws IOException {
        String nodes = "nodes: [{port: 7000, tls-port: 8000}, {port: 7001, tls-port: 8001, role: replica}]\n";
        assertThat(generate(nodes + "tls-replication: yes").getLast().role()).isEqualTo("replica of 8000");
        assertThat(generate(nodes).getLast().role()).isEqualTo("replica of 7000");
    }

    @Test
    void aLocalClusterRefusesTheFoldersOfOtherServers() throws IOException {
        generate(PAIR);
        Files.writeString(folder.resolve("7000/redis.conf"), "\uFEFFcluster-enabled yes\r\n");
        try (LocalCluster cluster = new LocalCluster(folder, List.of(7000, 7001), 1, List.of())) {
            assertThatThrownBy(cluster::startAll).hasMessageContaining("7001 has files that this command did not create");
        }
    }

    /// Edits the files as CONFIG REWRITE does after the two nodes have swapped roles.
    private static void failOver(List<NodeConfigFile> files) throws IOException {
        Path first = files.getFirst().path();
        Path second = files.getLast().path();
        Files.writeString(first, Files.readString(first) + "replicaof 127.0.0.1 7001\nuser default on nopass +@all\n");
        Files.writeString(second, Files.readString(second).replace("replicaof 127.0.0.1 7000", ""));
    }

    private List<NodeConfigFile> generate(String yaml) throws IOException {
        Path file = Files.writeString(folder.resolve("nodes.yaml"), "dir: '%s'\n%s".formatted(folder, yaml));
        List<NodeSettings> group = NodeSettings.ofFile(file).orElseThrow();
        List<NodeConfigFile> files = new ArrayList<>();
        for (NodeSettings node : group) {
            files.add(new NodeConfigFile(node, group));
            files.getLast().write();
        }
        return files;
    }
}
