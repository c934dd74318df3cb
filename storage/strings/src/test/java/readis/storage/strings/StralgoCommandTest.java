package readis.storage.strings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Errors;
import readis.storage.Conversation;
import readis.storage.Rooms;
import readis.storage.StubSet;

/// The replies are those of redis-server 6.2.
class StralgoCommandTest {

    private final Conversation client = new Conversation(Rooms.STORAGE);

    @Test
    void usage() {
        client.ask("MSET a ohmytext b mynewtext");
        assertThat(client.ask("STRALGO LCS KEYS a b")).isEqualTo(Reply.bulk("mytext"));
        assertThat(client.ask("stralgo lcs LEN strings ohmytext mynewtext")).isEqualTo(Reply.integer(6));
        assertThat(client.ask("STRALGO LCS KEYS a nothing")).isEqualTo(Reply.bulk(""));
    }

    @Test
    void theFirstMistakeIsTold() {
        client.keyspace().databases().getFirst().set(Bytes.of("s"), new StubSet(1));
        Reply twice = Reply.error("ERR Either use STRINGS or KEYS");
        Reply none = Reply.error("ERR Please specify two strings: STRINGS or KEYS options are mandatory");
        Reply noString = Reply.error("ERR The specified keys must contain string values");
        assertThat(client.ask("STRALGO LCS KEYS a b STRINGS x y")).isEqualTo(twice);
        assertThat(client.ask("STRALGO LCS STRINGS x y KEYS s s")).isEqualTo(twice);
        assertThat(client.ask("STRALGO LCS")).isEqualTo(none);
        assertThat(client.ask("STRALGO LCS LEN IDX")).isEqualTo(none);
        assertThat(client.ask("STRALGO LCS KEYS s a FOO")).isEqualTo(noString);
        assertThat(client.ask("STRALGO LCS LEN IDX STRINGS x y").toString()).contains("just use IDX");
        for (String wrong : List.of("FOO", "LCS FOO KEYS s a", "LCS KEYS a", "LCS KEYS a b MINMATCHLEN")) {
            assertThat(client.ask("STRALGO " + wrong)).as(wrong).isEqualTo(Errors.SYNTAX);
        }
        assertThat(client.ask("STRALGO LCS MINMATCHLEN KEYS a b")).isEqualTo(Errors.NOT_AN_INTEGER);
    }

    @Test
    void aClusterFindsTheKeysAndLeavesStringsAlone() {
        Command row = client.table().find(request("STRALGO")).orElseThrow();
        assertThat(row.keyPositions(request("STRALGO LCS LEN KEYS a b"))).contains(List.of(4, 5));
        assertThat(row.keyPositions(request("STRALGO LCS STRINGS keys a IDX"))).contains(List.of());
        assertThat(row.keyPositions(request("STRALGO LCS KEYS a"))).contains(List.of());
    }

    private static Request request(String line) {
        return Request.of(line.split(" "));
    }
}
