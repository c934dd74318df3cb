package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import readis.protocol.Reply;
import readis.protocol.Request;

class ShutdownReplyTest {

    private final ScriptedServer server = new ScriptedServer(_ -> List.of());
    private final Dialogue client = new Dialogue(Target.DEFAULT, server, new ScriptedServer.Silence());

    @Test
    void aClosedConnectionMeansSuccessOnlyForShutdown() {
        assertThat(client.ask(Request.of("GET", "k"))).isEmpty();
        assertThat(client.ask(Request.of("SHUTDOWN"))).contains(Reply.NONE);
    }
}
