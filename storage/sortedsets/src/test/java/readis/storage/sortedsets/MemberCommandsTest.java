package readis.storage.sortedsets;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import readis.protocol.Reply;
import readis.protocol.command.Errors;
import readis.storage.Conversation;
import readis.storage.Rooms;

class MemberCommandsTest {

    private final Conversation talk = new Conversation(Rooms.STORAGE);

    @BeforeEach
    void fill() {
        talk.ask("ZADD z 1 a 2.5 b 2.5 c");
    }

    @Test
    void usage() {
        assertThat(talk.ask("ZCARD z")).isEqualTo(Reply.integer(3));
        assertThat(talk.ask("ZSCORE z b")).isEqualTo(new Reply.Double(2.5));
        assertThat(talk.ask("ZRANK z b")).isEqualTo(Reply.integer(1));
        assertThat(talk.ask("ZREVRANK z b")).isEqualTo(Reply.integer(1));
        assertThat(talk.ask("ZREM z a b nobody")).isEqualTo(Reply.integer(2));
        assertThat(talk.ask("ZCARD z")).isEqualTo(Reply.integer(1));
    }

    @Test
    void aRankTakesNoOtherOptionThanWithscore() {
        assertThat(talk.ask("ZRANK z a WITHSCORES")).isEqualTo(Errors.SYNTAX);
        assertThat(talk.ask("ZRANK z a WITHSCORE x")).isEqualTo(Errors.wrongArity("zrank"));
    }
}
