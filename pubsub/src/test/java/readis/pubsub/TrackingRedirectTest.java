package readis.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.Reply;
import readis.protocol.ReplyText;

/// CLIENT TRACKING with REDIRECT, which sends invalidations to a second connection.
class TrackingRedirectTest extends TrackingClients {

    @ParameterizedTest
    @CsvSource({"ON REDIRECT 99, does not exist", "ON REDIRECT 1 REDIRECT 1, single other client", "ON REDIRECT, syntax",
        "ON REDIRECT 1 PREFIX, syntax", "ON REDIRECT 1 PREFIX a, requires BCAST", "MAYBE REDIRECT 1, syntax"})
    void badOptionsLeaveTrackingOff(String options, String error) {
        assertThat(ReplyText.of(server.ask(READER, "CLIENT TRACKING " + options))).contains(error);
        assertThat(server.ask(READER, "CLIENT GETREDIR")).isEqualTo(Reply.integer(-1));
        assertThat(clientFlags()).isEmpty();
    }

    private String clientFlags() {
        return server.messages().tracking().letters(server.session(READER));
    }
}
