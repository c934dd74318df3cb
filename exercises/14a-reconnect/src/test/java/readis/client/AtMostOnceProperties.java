package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;
import readis.kit.Task;
import readis.protocol.Reply;
import readis.protocol.Request;

@Task(2)
class AtMostOnceProperties {

    @Property(tries = 200)
    void noRequestArrivesTwice(@ForAll @Size(min = 1, max = 6) List<FlakyServer.Break> breaks) {
        FlakyServer server = new FlakyServer();
        Dialogue dialogue = new Dialogue(Target.DEFAULT, server, server);
        for (int i = 0; i < breaks.size(); i++) {
            assertThat(dialogue.ask(Request.of("GET", "k" + i))).as("a request without a fault").contains(Reply.OK);
            server.breaks = breaks.get(i);
            dialogue.ask(Request.of("INCR", "k" + i));
            assertThat(server.received).doesNotHaveDuplicates();
        }
    }
}
