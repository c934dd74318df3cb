package readis.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.RedisURI;
import io.lettuce.core.SslOptions;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.sync.RedisAdvancedClusterCommands;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class LettuceTlsTest {

    @Test
    void lettuceReachesEveryMasterOverMutualTls(@TempDir Path folder) throws IOException {
        try (TlsNodes nodes = new TlsNodes(folder);
                RedisClusterClient client = RedisClusterClient.create(
                        RedisURI.create("rediss://127.0.0.1:" + nodes.cluster("readis", "readis").getFirst().tlsPort()))) {
            SslOptions tls = SslOptions.builder().trustManager(nodes.files.caFile().toFile())
                    .keyManager(nodes.files.certificateFile().toFile(), nodes.files.keyFile().toFile(), null).build();
            client.setOptions(ClusterClientOptions.builder().sslOptions(tls).build());
            RedisAdvancedClusterCommands<String, String> commands = client.connect().sync();

            assertThat(List.of(commands.incr("a"), commands.incr("b"))).containsOnly(1L);
        }
    }
}
