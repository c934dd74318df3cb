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
        OpenFilesLimit.bound(maxClients, 1024);
        assertThat(maxClients.value()).isEqualTo(992);
        assertThatThrownBy(() -> maxClients.set("993")).hasMessageContaining("try with 992");
    }

    @Test
    void aServerThatCouldServeNobodyDoesNotStart() {
        assertThatThrownBy(() -> OpenFilesLimit.bound(maxClients, 32)).isInstanceOf(IOException.class).hasMessage(
                "Your current 'ulimit -n' of 32 is not enough for the server to start. Please increase your open file "
                        + "limit to at least 10032");
    }
}
