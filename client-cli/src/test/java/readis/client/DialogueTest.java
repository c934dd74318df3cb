package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import readis.protocol.Bytes;
import readis.protocol.InlineWords;
import readis.protocol.Reply;
import readis.protocol.Request;

/// The session state that is restored after a reconnect.
class DialogueTest {

    private final ScriptedServer server = new ScriptedServer(DialogueTest::answer);
    private final Dialogue client = new Dialogue(Target.DEFAULT, server, new ScriptedServer.Silence());

    private static List<Reply> answer(String request) {
        return switch (request) {
            case "LOST" -> List.of();
            case "AUTH wrong" -> List.of(Reply.error("WRONGPASS"));
            case "HELLO 3 SETNAME x AUTH eve pw" -> List.of(new Reply.Map(List.of()));
            case "AUTH queued" -> List.of(Reply.simple("QUEUED"));
            case "EXEC" -> List.of(Reply.array(Reply.OK));
            default -> List.of(Reply.OK);
        };
    }

    @Test
    void aTypedLoginHoldsForTheNextConnectionToo() {
        assertThat(afterLosing("AUTH secret", "AUTH wrong")).containsExactly("AUTH secret");
        assertThat(afterLosing("AUTH bob \"two words\"")).containsExactly("AUTH bob two words");
        assertThat(afterLosing("HELLO 3 SETNAME x AUTH eve pw")).containsExactly("AUTH eve pw", "HELLO 3");
        assertThat(afterLosing("RESET")).isEmpty();
    }

    @Test
    void aLoginInATransactionCountsWhenItHasRun() {
        assertThat(afterLosing("MULTI", "AUTH queued", "DISCARD")).isEmpty();
        assertThat(afterLosing("MULTI", "AUTH queued", "EXEC")).containsExactly("AUTH queued");
    }

    /// The first commands sent after losing the connection on which `lines` were typed.
    private List<String> afterLosing(String... lines) {
        List.of(lines).forEach(line -> client.ask(request(line)));
        client.ask(Request.of("LOST"));
        int before = server.heard().size();
        client.ask(Request.of("PING"));
        List<String> received = server.heard().subList(before, server.heard().size());
        return List.copyOf(received.subList(0, received.size() - 1));
    }

    private static Request request(String line) {
        return Request.of(InlineWords.split(Bytes.of(line)).orElseThrow());
    }
}
