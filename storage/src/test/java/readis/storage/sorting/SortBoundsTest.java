package readis.storage.sorting;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.protocol.command.Session;
import readis.storage.Conversation;
import readis.storage.Rooms;

/// Edge cases of SORT's patterns, numbers and order, with redis-server's replies.
class SortBoundsTest {

    private final Conversation server = new Conversation(Rooms.STORAGE);

    @Test
    void aPatternMayConsistOfTheStarAndAField() {
        server.ask("RPUSH list a");
        server.ask("HSET a f v");

        assertThat(server.ask("SORT list ALPHA GET *->f")).isEqualTo(Reply.array(Reply.bulk("v")));
    }

    @Test
    void theSmallestNormalDoubleIsAWeightButASubnormalIsNot() {
        server.ask("RPUSH normal 2.2250738585072014e-308 0");
        server.ask("RPUSH subnormal 2.225073858507201e-308");

        assertThat(ReplyText.of(server.ask("SORT normal"))).isEqualTo("[0 2.2250738585072014e-308]");
        assertThat(ReplyText.of(server.ask("SORT subnormal"))).startsWith("ERR One or more scores");
    }

    /// A script may store what it reads, so its result must not depend on the set's encoding.
    @Test
    void aSetIsSortedDespiteNosortOnlyForAScript() {
        server.ask("SADD set c a b");
        Request sort = Request.of("SORT", "set", "BY", "nosort");
        Session client = new Session(7, true);

        assertThat(ReplyText.of(server.ask(client, sort))).isEqualTo("[c a b]");
        assertThat(ReplyText.of(server.ask(client.forScript(), sort))).isEqualTo("[a b c]");
    }
}
