package readis.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ServerModeTest {

    @Test
    void theNamesAreRedissOwn() {
        assertThat(List.of(ServerMode.values())).map(ServerMode::toString)
                .containsExactly("standalone", "cluster", "sentinel");
    }

    @Test
    void aSentinelHasSectionsOfItsOwn() {
        assertThat(ServerMode.SENTINEL.infoSections()).containsExactly("Server", "Clients", "CPU", "Stats", "Sentinel");
        assertThat(ServerMode.CLUSTER.infoSections()).isEqualTo(ServerMode.STANDALONE.infoSections())
                .contains("Cluster", "Keyspace").doesNotContain("Sentinel");
    }
}
