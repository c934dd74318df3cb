package readis.storage.sortedsets;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.Reply;
import readis.storage.Conversation;
import readis.storage.Rooms;

class AddCommandsTest {

    private final Conversation talk = new Conversation(Rooms.STORAGE);

    @Test
    void usage() {
        assertThat(talk.ask("ZADD z 1 a 2 b")).isEqualTo(Reply.integer(2));
        assertThat(talk.ask("ZADD z 3 a 1 c")).isEqualTo(Reply.integer(1));
        assertThat(talk.ask("ZRANGE z 0 -1")).isEqualTo(
                Reply.array(Reply.bulk("c"), Reply.bulk("b"), Reply.bulk("a")));
        assertThat(talk.ask("ZINCRBY z 1.5 b")).isEqualTo(new Reply.Double(3.5));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {"NX XX 1 m;ERR XX and NX options at the same time are not compatible",
        "GT LT 1 m;ERR GT, LT, and/or NX options at the same time are not compatible",
        "NX GT 1 m;ERR GT, LT, and/or NX options at the same time are not compatible",
        "INCR 1 m 2 n;ERR INCR option supports a single increment-element pair",
        "1 m 2;ERR syntax error", "NX CH;ERR syntax error", "1 m nan n;ERR value is not a valid float",
        "x m;ERR value is not a valid float"})
    void whatMakesNoSenseIsRefused(String words, String error) {
        assertThat(talk.ask("ZADD z " + words)).isEqualTo(Reply.error(error));
        assertThat(talk.holds("z")).isEmpty();
    }
}
