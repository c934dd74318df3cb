package readis.server.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import readis.protocol.command.Directive;

class OpenFilesLimitTest {

    private final Directive<Long> maxClients = Directive.integer("maxclients", 10_000, 1, Long.MAX_VALUE);

    @Test
    void asManyClientsAreTakenAsThereAreDescriptors() throws IOException {
        OpenFilesLimit.bound(maxClients, 1024, 80);
        assertThat(maxClients.value()).isEqualTo(912);
        assertThatThrownBy(() -> maxClients.set("913")).hasMessageContaining("try with 912");
    }

    @Test
    void aServerThatCouldServeNobodyDoesNotStart() {
        assertThatThrownBy(() -> OpenFilesLimit.bound(maxClients, 112, 80)).isInstanceOf(IOException.class).hasMessage(
                "Your current 'ulimit -n' of 112 is not enough for the server to start. Please increase your open file "
                        + "limit to at least 10112");
    }

    @Test
    void oneClientIsEnoughAndTheLimitItselfMayBeSet() throws IOException {
        OpenFilesLimit.bound(maxClients, 113, 80);
        maxClients.set("1");

        assertThat(maxClients.value()).isOne();
    }
}
