package readis.pubsub;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.RespVersion;

/// CLIENT TRACKING with REDIRECT, which sends invalidations to a second connection.
class TrackingRedirectTest extends TrackingClients {

    @Test
    void aResp2TargetReceivesInvalidationsOnlyWhileSubscribed() {
        server.ask(READER, "CLIENT TRACKING ON REDIRECT " + target);
        readThenChange();
        assertThat(server.heard(TARGET)).isEmpty();

        server.ask(TARGET, "SUBSCRIBE __redis__:invalidate");
        readThenChange();

        assertThat(server.heard(TARGET)).containsExactly(new Reply.Push(
                List.of(Reply.bulk("message"), Reply.bulk("__redis__:invalidate"), Reply.array(Reply.bulk("k")))));
        assertThat(server.heard(READER)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aClosedTargetIsReported(RespVersion version) {
        server.speak(READER, version);
        server.ask(READER, "CLIENT TRACKING ON REDIRECT " + target);
        assertThat(clientFlags()).isEqualTo("t");

        server.leave(TARGET);
        readThenChange();

        Reply broken = new Reply.Push(List.of(Reply.bulk("tracking-redir-broken"), Reply.integer(target)));
        assertThat(server.heard(READER)).isEqualTo(version == RespVersion.RESP3 ? List.of(broken) : List.of());
        assertThat(ReplyText.of(server.ask(READER, "CLIENT TRACKINGINFO"))).contains("[on broken_redirect]");
        assertThat(clientFlags()).isEqualTo("tR");
    }

    @ParameterizedTest
    @CsvSource({"ON REDIRECT 99, does not exist", "ON REDIRECT 1 REDIRECT 1, single other client", "ON REDIRECT, syntax",
        "ON REDIRECT 1 PREFIX, syntax", "ON REDIRECT 1 PREFIX a, requires BCAST", "MAYBE REDIRECT 1, syntax"})
    void badOptionsLeaveTrackingOff(String options, String error) {
        assertThat(ReplyText.of(server.ask(READER, "CLIENT TRACKING " + options))).contains(error);
        assertThat(server.ask(READER, "CLIENT GETREDIR")).isEqualTo(Reply.integer(-1));
        assertThat(clientFlags()).isEmpty();
    }

    private void readThenChange() {
        server.ask(READER, "GET k");
        server.ask(WRITER, "INCR k");
    }

    private String clientFlags() {
        return server.messages().tracking().letters(server.session(READER));
    }
}
