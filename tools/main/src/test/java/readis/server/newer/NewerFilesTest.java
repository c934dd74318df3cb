package readis.server.newer;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.server.newer.Probes.ask;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import readis.build.Await;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.server.TestServer;
import readis.server.WireClient;
import readis.server.aof.AofCommand;
import readis.server.rdb.RdbCommand;

/// Files that Redis 8.8.0 and Valkey 9.1.0 saved. Each is named after its server and its content.
class NewerFilesTest {

    private static final Path SAMPLES = Path.of("../../server/src/test/resources/newer");

    @TempDir
    private Path directory;
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(output, true, StandardCharsets.UTF_8);

    @ParameterizedTest
    @CsvSource({"redis88-plain, MGET s n, hello 42", "valkey91-plain, PEXPIRETIME n, 4102444800000",
        "redis88-stream, XPENDING x g, 1 1-1 1-1 c 1", "valkey91-stream, XPENDING x g, 1 1-1 1-1 c 1",
        "redis88-fieldttl, HPEXPIRETIME hb FIELDS 2 a b, 4102444800000 -1", "redis88-cluster, GET k, v",
        "valkey91-fieldttl, HPEXPIRETIME hb FIELDS 2 a b, 4102444800000 -1", "valkey91-cluster, GET k, v",
        "redis88-stream-bare, XRANGE x - +, 1-1 f v", "redis88-stream-two-groups, XGROUP DESTROY x h, 1"})
    void snapshotsLoad(String name, String query, String expected) throws IOException {
        Path file = Files.copy(SAMPLES.resolve(name + ".rdb"), directory.resolve("dump.rdb"));
        assertThat(askAfterLoading(query, "no")).isEqualTo(expected);
        assertThat(run(new RdbCommand(out, out), 0, file.toString())).contains("checksum, valid").doesNotContain("trailing");
    }

    @ParameterizedTest
    @CsvSource({"array, arrays", "vectorset, vector sets", "stream-idmp, idempotency records", "stream-nack, XNACK"})
    void unsupportedValuesAreRefusedWithKeyAndFeature(String name, String feature) {
        String file = SAMPLES.resolve("redis88-" + name + ".rdb").toString();
        assertThat(run(new RdbCommand(out, out), 1, file)).contains("Cannot load key \"x\" in database 0", feature);
        assertThat(run(new RdbCommand(out, out), 1, file, "--json")).contains("Cannot load key \"x\"", feature);
    }

    @ParameterizedTest
    @CsvSource({"redis88-string, GET k, hello", "valkey91-string, GET k, hello", "redis88-stream, XLEN k, 2",
        "valkey91-stream, XLEN k, 2", "redis88-fieldttl, HPEXPIRETIME k FIELDS 2 a b, 4102444800000 -1",
        "valkey91-fieldttl, HPEXPIRETIME k FIELDS 2 a b, 4102444800000 -1"})
    void payloadsAreRestored(String name, String query, String expected) throws IOException {
        Bytes payload = Bytes.owning(Files.readAllBytes(SAMPLES.resolve(name + ".dump")));
        try (TestServer server = TestServer.start(); WireClient client = server.connect()) {
            client.call(Request.of(List.of(Bytes.of("RESTORE"), Bytes.of("k"), Bytes.of("0"), payload)));
            assertThat(ask(client, query)).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis88", "valkey91"})
    void appendOnlyFilesLoad(String server) throws IOException {
        Path folder = Files.createDirectory(directory.resolve("appendonlydir"));
        for (String name : List.of("appendonly.aof.manifest", "appendonly.aof.1.base.rdb", "appendonly.aof.1.incr.aof")) {
            Path file = Files.copy(SAMPLES.resolve(server + "-plain-appendonlydir/" + name), folder.resolve(name));
            assertThat(run(new AofCommand(out, out), 0, file.toString())).doesNotContain("corrupt");
        }
        assertThat(askAfterLoading("DBSIZE", "yes")).isEqualTo("8");
    }

    @ParameterizedTest
    @CsvSource({"VALKEY081, may be intact", "REDIS0015, may be intact", "REDIS0080, may be intact", "OTHER, unknown format",
        "\uFEFF*1, byte-order mark"})
    void anUnknownFormatIsNeverTruncated(String header, String message) throws IOException {
        Path file = Files.writeString(directory.resolve("base.rdb"), header);
        assertThat(run(new AofCommand(out, out), 1, file.toString())).contains(message).doesNotContain("corrupt");
        run(new AofCommand(out, out, new ByteArrayInputStream(new byte[] {'y', '\n'})), 1, file.toString(), "--fix");
        assertThat(Files.readString(file)).isEqualTo(header);
    }

    @Test
    void aFailureInsideALoggedTransactionIsCounted() throws IOException {
        Files.writeString(directory.resolve("appendonly.aof"),
                "*1 $5 MULTI *3 $3 SET $1 k $1 v *2 $4 INCR $1 k *1 $4 EXEC ".replace(" ", "\r\n"));
        assertThat(askAfterLoading("INFO", "yes")).contains("unexpected_error_replies:1", "error_command:incr");
    }

    private String askAfterLoading(String query, String appendOnly) {
        try (TestServer server = TestServer.start("--dir", directory.toString(), "--appendonly", appendOnly);
                WireClient client = server.connect()) {
            Await.await(() -> !ask(client, "INFO persistence").contains("loading:1"));
            return ask(client, query);
        }
    }

    private String run(Object command, int status, String... arguments) {
        output.reset();
        assertThat(new CommandLine(command).execute(arguments)).as("%s", output).isEqualTo(status);
        return output.toString(StandardCharsets.UTF_8);
    }
}
