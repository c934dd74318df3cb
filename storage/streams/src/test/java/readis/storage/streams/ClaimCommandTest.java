package readis.storage.streams;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import readis.protocol.Reply;
import readis.storage.Conversation;
import readis.storage.Rooms;

class ClaimCommandTest {

    private final Conversation talk = new Conversation(Rooms.STORAGE);

    @BeforeEach
    void letOneConsumerReadAll() {
        talk.ask("XADD a 1-0 f v");
        talk.ask("XADD a 2-0 f v");
        talk.ask("XADD a 3-0 f v");
        talk.ask("XGROUP CREATE a g 0");
        talk.ask("XREADGROUP GROUP g p STREAMS a >");
        talk.pass(100);
        talk.heardEffects();
        talk.heardEvents();
    }

    private static Reply pending(String id, String owner, long idle, long deliveries) {
        return Reply.array(Reply.bulk(id), Reply.bulk(owner), Reply.integer(idle), Reply.integer(deliveries));
    }

    @Test
    void usage() {
        assertThat(talk.ask("XCLAIM a g q 100 1-0 JUSTID")).isEqualTo(Reply.array(Reply.bulk("1-0")));
        assertThat(talk.ask("XPENDING a g - 1 9")).isEqualTo(Reply.array(pending("1-0", "q", 0, 1)));
        assertThat(talk.ask("XCLAIM a g p 100 1-0")).as("it has not been idle").isEqualTo(Reply.EMPTY_ARRAY);
    }

    @Test
    void theDeliveryCountStopsAtItsMaximum() {
        talk.ask("XCLAIM a g q 0 1-0 RETRYCOUNT " + Long.MAX_VALUE);
        talk.ask("XCLAIM a g q 0 1-0");
        assertThat(talk.ask("XPENDING a g - 1 9")).isEqualTo(Reply.array(pending("1-0", "q", 0, Long.MAX_VALUE)));
    }

    @Test
    void whatIsGoneFromTheStreamIsPendingNoMore() {
        talk.ask("XDEL a 1-0");
        talk.heardEffects();
        assertThat(talk.ask("XCLAIM a g q 0 1-0 2-0 JUSTID")).isEqualTo(Reply.array(Reply.bulk("2-0")));
        assertThat(talk.heardReplay()).containsExactly("XGROUP CREATECONSUMER a g q",
                "XCLAIM a g p 0 1-0 TIME 1700000000000 RETRYCOUNT 1 FORCE JUSTID LASTID 3-0",
                "XCLAIM a g q 0 2-0 TIME 1700000000100 RETRYCOUNT 1 FORCE JUSTID LASTID 3-0");
        assertThat(talk.ask("XPENDING a g - 1 9")).isEqualTo(Reply.EMPTY_ARRAY);
    }

    @Test
    void lastIdMovesTheGroupForwardOnly() {
        talk.ask("XCLAIM a g p 0 9-9 LASTID 5-0");
        assertThat(talk.heardReplay()).containsExactly("XGROUP SETID a g 5-0 ENTRIESREAD 3");
        talk.ask("XCLAIM a g p 0 9-9 LASTID 4-0");
        assertThat(talk.heardReplay()).isEmpty();
    }
}
