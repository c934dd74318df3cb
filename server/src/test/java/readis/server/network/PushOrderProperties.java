package readis.server.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;
import readis.laws.Law;
import readis.protocol.RespVersion;
import readis.server.SteppedServer;

/// The order of replies and push messages on one RESP3 connection.
class PushOrderProperties {

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("SRV-38")
    void aMessageThatAClientCausesFollowsItsReply(@ForAll @Size(max = 4) List<Boolean> publishesItself) {
        SteppedServer server = SteppedServer.started();
        SocketClient subscriber = server.dial();
        SocketClient other = server.dial();
        subscriber.client().session().speak(RespVersion.RESP3);
        subscriber.ask("SUBSCRIBE news");

        for (boolean itself : publishesItself) {
            (itself ? subscriber : other).send("PUBLISH news hello");
            server.settle();

            assertThat(subscriber.takeReplies()).map(reply -> reply.contains("hello") ? "message" : reply)
                    .isEqualTo(itself ? List.of("1", "message") : List.of("message"));
        }
    }
}
