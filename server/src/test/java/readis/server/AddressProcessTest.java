package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.protocol.Reply;

/// What [PeerAddressTest] cannot see: a real JVM without IPv6, and its DNS cache. Names come from a hosts file only.
@Tag("ci")
class AddressProcessTest {

    @TempDir
    private Path folder;

    private Path hosts(String lines) throws IOException {
        return Files.writeString(folder.resolve("hosts"), lines);
    }

    private ServerProcess start(String... directives) throws IOException {
        return new ServerProcess(ServerProcess.Kind.READIS,
                List.of("-Djava.net.preferIPv4Stack=true", "-Djdk.net.hosts.file=" + hosts("")), folder, directives);
    }

    @Test
    void theStockBindAndAnUnknownSourceAddressWorkWithoutIpv6() throws IOException {
        try (TestServer master = TestServer.startOnSystemClock("--repl-diskless-sync-delay", "0");
                ServerProcess replica = start("--bind", "127.0.0.1", "-::1", "--bind-source-addr", "typo.test")) {
            replica.call("REPLICAOF ::1 " + master.port());
            replica.await("the link fails", () -> replica.log().contains("MASTER: Address family not supported"));
            replica.call("REPLICAOF 127.0.0.1 " + master.port());
            replica.awaitLink();
        }
    }

    /// Two targets, because MIGRATE keeps its connection.
    @Test
    void neitherAFailedNorASuccessfulLookupIsCached() throws IOException {
        try (TestServer first = TestServer.start(); TestServer second = TestServer.start(); ServerProcess source = start()) {
            source.call("SET k v");
            assertThat(migrate(source, first).toString()).contains("IOERR");
            hosts("127.0.0.1 target.test\n");
            assertThat(migrate(source, first)).isEqualTo(Reply.OK);
            hosts("");
            assertThat(migrate(source, second).toString()).contains("IOERR");
        }
    }

    private static Reply migrate(ServerProcess source, TestServer target) {
        return source.call("MIGRATE target.test " + target.port() + " k 0 30000 COPY");
    }
}
