package readis.storage.streams;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.Reply;
import readis.storage.Conversation;
import readis.storage.Rooms;

/// A stream whose entries 1 and 3 are acknowledged, while 2 is pending and 4 is unread.
class EntryRemovalTest {

    private final Conversation client = new Conversation(Rooms.STORAGE);

    @BeforeEach
    void fill() {
        List.of("XADD x 1 f v", "XADD x 2 f v", "XADD x 3 f v", "XADD x 4 f v", "XGROUP CREATE x g 0",
                "XREADGROUP GROUP g c COUNT 3 STREAMS x >", "XACK x g 1 3").forEach(client::ask);
        client.heardEffects();
    }

    @Test
    void usage() {
        assertThat(client.ask("XDELEX x ACKED IDS 4 1 1 2 4"))
                .isEqualTo(Reply.array(Reply.integer(1), Reply.integer(-1), Reply.integer(2), Reply.integer(2)));
        assertThat(client.ask("XACKDEL x g ACKED IDS 2 2 4")).isEqualTo(Reply.array(Reply.integer(1), Reply.integer(-1)));
    }

    @ParameterizedTest
    @CsvSource({"XDELEX x IDS 1 2, XDEL x 2-0", "XDELEX x IDS 1 2 DELREF, XACK x g 2-0; XDEL x 2-0",
        "XDELEX x IDS 2 1 invalid, ''", "XACKDEL x missing IDS 1 2, ''", "XACKDEL x g IDS 1 2, XACK x g 2-0; XDEL x 2-0",
        "XTRIM x MAXLEN 0 ACKED, XTRIM x MAXLEN 3; XDEL x 3-0", "XTRIM x MAXLEN ~ 0 LIMIT 1 ACKED, XTRIM x MAXLEN 3",
        "XTRIM x MINID 3 DELREF, XACK x g 2-0; XTRIM x MAXLEN 2", "XADD x IDMP p i * f v, ''",
        "XADD x KEEPREF MAXLEN 1 5-* f v, XADD x 5-0 f v; XTRIM x MAXLEN 1"})
    void effectsAreCommandsOfRedis72(String line, String effects) {
        client.ask(line);
        assertThat(String.join("; ", client.heardReplay())).isEqualTo(effects);
    }
}
