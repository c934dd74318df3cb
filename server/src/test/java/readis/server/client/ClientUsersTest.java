package readis.server.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import readis.server.SteppedServer;

/// What ACL LOG records about a client.
class ClientUsersTest {

    private final SteppedServer server = new SteppedServer();
    private final TestClient admin = server.connect();
    private final TestClient client = new TestClient(server.services, "10.0.0.1:1", "10.0.0.9:6379");

    @Test
    void aclLogDescribesTheClientAtTheTimeOfTheDenial() {
        client.send("CLIENT SETNAME worker");
        server.advance(3000);
        client.send("AUTH ann wrong");
        client.send("CLIENT SETNAME renamed");

        assertThat(admin.ask("ACL LOG")).contains("context=toplevel")
                .contains("id=2 addr=10.0.0.1:1 laddr=10.0.0.9:6379 fd=-1 name=worker age=3 ", " cmd=auth user=default ");
    }

    @Test
    void aclLogMarksADenialInsideATransaction() {
        client.send("MULTI");
        client.send("AUTH ann wrong");
        client.send("EXEC");

        assertThat(admin.ask("ACL LOG")).contains("context=multi");
    }
}
