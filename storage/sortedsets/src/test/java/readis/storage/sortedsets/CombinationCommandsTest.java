package readis.storage.sortedsets;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.Reply;
import readis.protocol.command.Errors;
import readis.storage.Conversation;
import readis.storage.Rooms;

class CombinationCommandsTest {

    private final Conversation talk = new Conversation(Rooms.STORAGE);

    @BeforeEach
    void fill() {
        talk.ask("ZADD a 1 x 2 y");
        talk.ask("ZADD b 10 y 20 z");
        talk.heardEvents();
    }

    @Test
    void usage() {
        assertThat(talk.ask("ZUNION 2 a b")).isEqualTo(Reply.array(Reply.bulk("x"), Reply.bulk("y"), Reply.bulk("z")));
        assertThat(talk.ask("ZINTER 2 a b WITHSCORES")).isEqualTo(Reply.array(Reply.bulk("y"), new Reply.Double(12)));
        assertThat(talk.ask("ZDIFF 2 a b")).isEqualTo(Reply.array(Reply.bulk("x")));
        assertThat(talk.ask("ZINTERCARD 2 a b")).isEqualTo(Reply.integer(1));
        assertThat(talk.ask("ZUNIONSTORE c 2 a b WEIGHTS 2 1 AGGREGATE MIN")).isEqualTo(Reply.integer(3));
        assertThat(talk.ask("ZSCORE c y")).isEqualTo(new Reply.Double(4));
    }

    @Test
    void nothingToStoreTakesTheKeyAway() {
        assertThat(talk.ask("ZINTERSTORE a 2 a missing")).isEqualTo(Reply.integer(0));
        assertThat(talk.holds("a")).isEmpty();
        assertThat(talk.heardEvents()).containsExactly("del a");
        assertThat(talk.ask("ZINTERSTORE a 2 a missing")).isEqualTo(Reply.integer(0));
        assertThat(talk.heardEvents()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {"ZUNION 0 a;ERR at least 1 input key is needed for 'zunion' command",
        "ZINTERSTORE c 0 a;ERR at least 1 input key is needed for 'zinterstore' command",
        "ZUNION x a;ERR value is not an integer or out of range", "ZUNION 3 a b;ERR syntax error",
        "ZUNION 2 a b WEIGHTS 1;ERR syntax error", "ZUNION 1 a WEIGHTS x;ERR weight value is not a float",
        "ZUNION 1 a AGGREGATE AVG;ERR syntax error", "ZUNION 1 a AGGREGATE;ERR syntax error",
        "ZDIFF 1 a WEIGHTS 1;ERR syntax error", "ZUNIONSTORE c 1 a WITHSCORES;ERR syntax error",
        "ZINTERCARD 1 a LIMIT -1;ERR LIMIT can't be negative", "ZINTERCARD 1 a LIMIT x;ERR LIMIT can't be negative",
        "ZINTERCARD 1 a WITHSCORES;ERR syntax error", "ZINTER 1 a LIMIT 1;ERR syntax error"})
    void whatMakesNoSenseIsRefused(String line, String error) {
        assertThat(talk.ask(line)).isEqualTo(Reply.error(error));
    }

    @Test
    void aStringIsNoSet() {
        talk.ask("SET s x");
        assertThat(talk.ask("ZUNION 2 a s")).isEqualTo(Errors.WRONG_TYPE);
        assertThat(talk.ask("ZUNIONSTORE s 1 a")).isEqualTo(Reply.integer(2));
    }
}
