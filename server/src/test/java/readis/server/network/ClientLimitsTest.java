package readis.server.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;
import readis.protocol.Reply;
import readis.seed.Seed;
import readis.server.Server;
import readis.server.client.ClientConnection;
import readis.server.client.Clients;
import readis.server.config.ServerSettings;
import readis.storage.HandClock;

class ClientLimitsTest {

    private final InetSocketAddress remote = at(203, 0, 113, 7);
    private final ServerSettings settings = ServerSettings.defaults();
    private final Clients clients = new Clients();

    @Test
    void usage() {
        ClientLimits open = new ClientLimits(settings, clients, () -> true, () -> false, _ -> 0, () -> 0);
        assertThat(open.refusal(at(127, 0, 0, 1))).isEmpty();
        assertThat(open.refusal(UnixDomainSocketAddress.of("/tmp/readis.sock"))).isEmpty();
        assertThat(open.refusal(remote)).get().asString().contains("DENIED Redis is running in protected mode");
    }

    @Test
    void aPasswordOrAWordOpensTheDoorToTheNetwork() {
        assertThat(new ClientLimits(settings, clients, () -> false, () -> true, _ -> 0, () -> 0).refusal(remote))
                .isEmpty();
        settings.protectedMode().set("no");
        assertThat(new ClientLimits(settings, clients, () -> true, () -> false, _ -> 0, () -> 0).refusal(remote))
                .isEmpty();
    }

    @Test
    void aFullHouseTurnsEverybodyAway() {
        settings.maxClients().set("1");
        ClientServices other = new Server(new HandClock(), Seed.random()).clientServices();
        clients.add(other.lifecycle().connect(ClientConnection.NONE));
        assertThat(new ClientLimits(settings, clients, () -> true, () -> false, _ -> 0, () -> 0).refusal(at(127, 0, 0, 1)))
                .contains(Reply.error("ERR max number of clients reached"));
    }

    private static InetSocketAddress at(int... parts) {
        try {
            byte[] bytes = {(byte) parts[0], (byte) parts[1], (byte) parts[2], (byte) parts[3]};
            return new InetSocketAddress(InetAddress.getByAddress(bytes), 50_000);
        } catch (UnknownHostException impossible) {
            throw new AssertionError(impossible);
        }
    }
}
