package readis.server.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import readis.persistence.UnrecoverableException;
import readis.protocol.OperatingSystem;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.RequestEncoder;
import readis.protocol.WireBuffer;
import readis.server.config.NodeSettings;

class StrayKeysTest {

    @TempDir
    private Path folder;

    /// The slot of `bar` is 5061, and that of `foo` 12182.
    @Test
    @Timeout(60)
    void aNodeThatHasRunAloneIsRefusedWithTheKeysOutsideItsSlots() throws IOException {
        Path own = Files.createDirectory(folder.resolve("7000"));
        Files.writeString(own.resolve("generated.conf"), "appendonly yes\n");
        Files.writeString(own.resolve("nodes.conf"), "a 127.0.0.1:7000@17000 myself,master - 0 0 1 connected 0-8191\n");
        List<String> writes = new ArrayList<>(List.of("SET bar own"));
        IntStream.range(0, 20).forEach(number -> writes.add("SET {foo}" + number + " stray"));
        writes.addAll(List.of("SELECT 3", "SET bar stray"));
        WireBuffer aof = new WireBuffer();
        writes.forEach(line -> RequestEncoder.encode(Request.of(line.split(" ", -1)), aof));
        Files.write(own.resolve("appendonly.aof"), aof.takeAll());
        Path yaml = Files.writeString(folder.resolve("nodes.yaml"), """
                dir: '%s'
                appendonly: yes
                nodes: [{port: 7000, shard: a}, {port: 7001, shard: b}]
                """.formatted(folder.toString().replace("'", "''")));
        List<NodeSettings> group = NodeSettings.ofFile(yaml).orElseThrow();

        Throwable refusal = check(List.of(new NodeConfigFile(group.getFirst(), group),
                new NodeConfigFile(group.getLast(), group)));

        assertThat(refusal).isInstanceOf(UnrecoverableException.class).message().doesNotContain("\"bar\"")
                .containsPattern("outside its own slots: all of database 3, (\"\\{foo}\\d+\", ){19}and more\\.");
        assertThat(own.toFile().list()).containsExactlyInAnyOrder("generated.conf", "nodes.conf", "appendonly.aof");
    }

    @Test
    @Timeout(60)
    void otherUsersCanReadNeitherTheCopyNorItsPassword() throws IOException {
        Path yaml = Files.writeString(folder.resolve("nodes.yaml"), """
                dir: '%s'
                nodes: [{port: 7000, shard: a}]
                """.formatted(folder.toString().replace("'", "''")));
        List<NodeSettings> group = NodeSettings.ofFile(yaml).orElseThrow();

        try (TemporaryFolder copy = TemporaryFolder.create();
                LocalServer server = StrayKeys.serveCopy(new NodeConfigFile(group.getFirst(), group), copy, "s3cret");
                BlockingClient client = new BlockingClient(server.port())) {
            assertThatIOException().isThrownBy(() -> client.ask("INFO")).withMessageContaining("NOAUTH");
            assertThat(client.ask("AUTH", "s3cret")).isEqualTo(Reply.OK);
            assertThat(server.process().info().commandLine().orElse("")).doesNotContain("s3cret");
            if (!OperatingSystem.IS_WINDOWS) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(copy.path()))).isEqualTo("rwx------");
            }
        }
    }

    private static Throwable check(List<NodeConfigFile> nodes) {
        PrintStream original = System.out;
        System.setOut(new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8));
        try {
            return catchThrowable(() -> ClusterMembership.check(nodes, 1));
        } finally {
            System.setOut(original);
        }
    }
}
