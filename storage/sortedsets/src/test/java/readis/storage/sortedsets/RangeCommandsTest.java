package readis.storage.sortedsets;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Errors;
import readis.storage.Conversation;
import readis.storage.Rooms;

class RangeCommandsTest {

    private static final String NOT_A_FLOAT = "ERR min or max is not a float";

    private final Conversation talk = new Conversation(Rooms.STORAGE);

    @BeforeEach
    void fill() {
        talk.ask("ZADD z 1 a 2 b 2 c 3 d");
    }

    @Test
    void usage() {
        assertThat(talk.ask("ZRANGE z 0 0 WITHSCORES")).isEqualTo(Reply.array(Reply.bulk("a"), new Reply.Double(1)));
        assertThat(members("ZRANGE z (1 3 BYSCORE LIMIT 1 2")).isEqualTo("c d");
        assertThat(members("ZRANGE z 0 1 REV")).isEqualTo("d c");
        assertThat(talk.ask("ZRANGESTORE y z 1 2")).isEqualTo(Reply.integer(2));
        assertThat(members("ZRANGE y 0 -1")).isEqualTo("b c");
    }

    private String members(String line) {
        List<Reply> items = ((Reply.Array) talk.ask(line)).items();
        return String.join(" ", items.stream().map(item -> ((Reply.Bulk) item).value().toString()).toList());
    }

    /// C reads the number: nothing is 0, blanks may stand before it, a zero byte ends it, and too much is infinite.
    @ParameterizedTest
    @CsvSource({"'',4", "(,4", "' 2',3", "'  ',-1", "'2 ',-1", "2\0x,3", "1e400,0", "-1e400,4", "0x2,3"})
    void boundsAreReadAsCDoesIt(String bound, long count) {
        Reply reply = talk.ask(Request.of("ZCOUNT", "z", bound.replace("\\0", "\0"), "inf"));
        assertThat(reply).isEqualTo(count < 0 ? Reply.error(NOT_A_FLOAT) : Reply.integer(count));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {"ZRANGE z x 1;ERR value is not an integer or out of range",
        "ZRANGE z 0 1 LIMIT 0 1;ERR syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX",
        "ZRANGE z - + BYLEX WITHSCORES;ERR syntax error, WITHSCORES not supported in combination with BYLEX",
        "ZRANGE z x 1 BYSCORE;" + NOT_A_FLOAT, "ZCOUNT z 1 nan;" + NOT_A_FLOAT, "ZREMRANGEBYSCORE z ((1 2;" + NOT_A_FLOAT,
        "ZRANGE z a + BYLEX;ERR min or max not valid string range item",
        "ZLEXCOUNT z - ++;ERR min or max not valid string range item",
        "ZRANGE z 0 1 REV REV;ERR syntax error", "ZRANGE z 0 1 BYSCORE BYSCORE;ERR syntax error",
        "ZREVRANGE z 0 1 REV;ERR syntax error", "ZRANGEBYSCORE z 0 1 BYLEX;ERR syntax error",
        "ZRANGE z 0 1 BYSCORE LIMIT 0;ERR syntax error", "ZRANGESTORE y z 0 1 WITHSCORES;ERR syntax error",
        "ZRANGE z 0 1 BYSCORE LIMIT 0 x;ERR value is not an integer or out of range"})
    void whatMakesNoSenseIsRefused(String line, String error) {
        assertThat(talk.ask(line)).isEqualTo(Reply.error(error));
    }

    @Test
    void anEmptyRangeThatIsStoredTakesTheKeyAway() {
        talk.ask("SET s x");
        assertThat(talk.ask("ZRANGESTORE s z 9 9")).isEqualTo(Reply.integer(0));
        assertThat(talk.holds("s")).isEmpty();
        assertThat(talk.heardEvents()).endsWith("set s", "del s");
        assertThat(talk.heardReplay()).endsWith("ZRANGESTORE s z 9 9");
    }

    @Test
    void whatIsRemovedIsAnnouncedByTheNameOfTheCommand() {
        talk.heardEvents();
        assertThat(talk.ask("ZREMRANGEBYRANK z 0 1")).isEqualTo(Reply.integer(2));
        assertThat(talk.ask("zremrangebyscore z 9 9")).isEqualTo(Reply.integer(0));
        assertThat(talk.ask("zremrangebyscore z 2 +inf")).isEqualTo(Reply.integer(2));
        assertThat(talk.heardEvents()).containsExactly("zremrangebyrank z", "zremrangebyscore z", "del z");
    }

    @Test
    void aStringIsNoSortedSet() {
        talk.ask("SET s x");
        assertThat(talk.ask("ZRANGE s 0 1")).isEqualTo(Errors.WRONG_TYPE);
        assertThat(talk.ask("ZRANGESTORE z s 0 1")).isEqualTo(Errors.WRONG_TYPE);
        assertThat(talk.ask("ZCOUNT s 0 1")).isEqualTo(Errors.WRONG_TYPE);
    }

    /// Where the search starts depends on the random levels, but the end does not.
    @Test
    void aRangeOverDifferentScoresStopsAtTheFirstMemberPastItsEnd() {
        for (int i = 0; i <= 2000; i++) {
            talk.ask("ZADD mixed " + i + " " + (i % 10 == 9 ? "c" : "a") + i);
            talk.ask("ZADD mirrored " + -i + " " + (i % 10 == 9 ? "a" : "c") + i);
        }
        assertThat(members("ZRANGEBYLEX mixed [a (b")).isEqualTo("a0 a1 a2 a3 a4 a5 a6 a7 a8");
        assertThat(members("ZRANGE mixed [a (b BYLEX LIMIT 17 5")).isEqualTo("a17 a18");
        assertThat(members("ZRANGEBYLEX mixed [a (b LIMIT 9 5")).isEmpty();
        assertThat(members("ZREVRANGEBYLEX mirrored + [b")).isEqualTo("c0 c1 c2 c3 c4 c5 c6 c7 c8");
        assertThat(members("ZRANGE mirrored + [b BYLEX REV LIMIT 17 5")).isEqualTo("c17 c18");
    }

    @ParameterizedTest
    @CsvSource({"z, m", "m, a"})
    void aRangeIsEmptyIfTheSetBeginsAfterItOrEndsBeforeIt(String first, String last) {
        talk.ask("ZADD mixed -inf " + first + " inf " + last);
        for (int i = 0; i < 2000; i++) {
            talk.ask("ZADD mixed " + i + " m" + i);
        }
        assertThat(members("ZRANGEBYLEX mixed [m (n")).isEmpty();
        assertThat(members("ZREVRANGEBYLEX mixed (n [m")).isEmpty();
        assertThat(talk.ask("ZLEXCOUNT mixed [m (n")).isEqualTo(Reply.integer(0));
    }
}
