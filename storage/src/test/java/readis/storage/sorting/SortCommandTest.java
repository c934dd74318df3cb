package readis.storage.sorting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Errors;
import readis.protocol.command.Session;
import readis.storage.Conversation;
import readis.storage.Rooms;
import readis.storage.SipHash;

class SortCommandTest {

    private static final Reply NO_NUMBER = Reply.error("ERR One or more scores can't be converted into double");

    private final Conversation talk = new Conversation(Rooms.STORAGE);

    private static Reply texts(String... texts) {
        return Reply.array(Stream.of(texts).map(Reply::bulk).toArray(Reply[]::new));
    }

    @Test
    void usage() {
        talk.ask("RPUSH ids 10 9 1");
        assertThat(talk.ask("SORT ids")).isEqualTo(texts("1", "9", "10"));
        assertThat(talk.ask("SORT ids ALPHA DESC")).isEqualTo(texts("9", "10", "1"));
        talk.ask("MSET age_1 30 age_9 20 age_10 40");
        talk.ask("HSET user:9 name ann");
        assertThat(talk.ask("SORT ids BY age_* LIMIT 0 2")).isEqualTo(texts("9", "1"));
        assertThat(talk.ask("SORT ids BY age_* LIMIT 0 1 GET # GET age_* GET user:*->name"))
                .isEqualTo(texts("9", "20", "ann"));
        assertThat(talk.ask("SORT ids STORE sorted")).isEqualTo(Reply.integer(3));
        assertThat(talk.ask("LRANGE sorted 0 -1")).isEqualTo(texts("1", "9", "10"));
    }

    @Test
    void aSortedSetThatIsNotSortedHasTheOrderOfItsScores() {
        talk.ask("ZADD z 1 x 3 y 2 w");
        assertThat(talk.ask("OBJECT ENCODING z")).isEqualTo(Reply.bulk("listpack"));
        assertThat(talk.ask("SORT z BY nosort LIMIT 1 2")).isEqualTo(texts("w", "y"));
        assertThat(talk.ask("SORT_RO z BY nosort DESC LIMIT 0 2")).isEqualTo(texts("y", "w"));
        assertThat(talk.ask("OBJECT ENCODING z")).isEqualTo(Reply.bulk("skiplist"));
    }

    @Test
    void storedTiesDoNotDependOnTheOrderOfAHashTable() {
        String[] members = IntStream.range(100, 400).mapToObj(i -> "m" + i).toArray(String[]::new);
        talk.ask("SADD s " + String.join(" ", members));
        talk.ask("SORT s BY missing_* ALPHA STORE sorted");
        assertThat(talk.ask("LRANGE sorted 0 -1")).isEqualTo(texts(members));
    }

    @Test
    void storeAnnouncesAndReplaysTheRequest() {
        talk.ask("RPUSH a 2 1");
        talk.heardEvents();
        talk.heardReplay();
        talk.ask("SORT a STORE b");
        assertThat(talk.heardEvents()).containsExactly("new b", "sortstore b");
        assertThat(talk.heardReplay()).containsExactly("SORT a STORE b");
        assertThat(talk.ask("SORT nobody STORE b")).isEqualTo(Reply.integer(0));
        assertThat(talk.heardEvents()).containsExactly("del b");
        talk.ask("SORT nobody STORE b");
        talk.ask("SORT a");
        assertThat(talk.heardEvents()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "1 ", "nan", "1e400", "1e-400", "1e-310", "0x", "--1"})
    void weightsMustBeNumbers(String weight) {
        talk.ask(Request.of("RPUSH", "a", weight));
        assertThat(talk.ask("SORT a LIMIT 0 0")).isEqualTo(NO_NUMBER);
        assertThat(talk.ask(Request.of("RPUSH", "b", "1", "-1"))).isEqualTo(Reply.integer(2));
        assertThat(talk.ask("SORT b")).isEqualTo(texts("-1", "1"));
    }

    @Test
    void blanksBeforeANumberAndNoNumberAtAllAreFine() {
        talk.ask(Request.of("RPUSH", "a", " 2", "", "-inf", "0x1p0", "\t1.5"));
        assertThat(talk.ask("SORT a")).isEqualTo(texts("-inf", "", "0x1p0", "\t1.5", " 2"));
    }

    @Test
    void bytesAreComparedAsBytes() {
        talk.ask(Request.of("RPUSH", "a", "b\0c", "b\0a", "B", "\u00e9", "f"));
        assertThat(talk.ask("SORT a ALPHA")).isEqualTo(texts("B", "b\0a", "b\0c", "f", "\u00e9"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SORT a UP", "SORT a LIMIT 1", "SORT a BY", "SORT a GET", "SORT a STORE", "SORT_RO a STORE b"})
    void unknownOptionsAreRefused(String line) {
        assertThat(talk.ask(line)).isEqualTo(Errors.SYNTAX);
    }

    @Test
    void onlyListsSetsAndSortedSetsAreSorted() {
        talk.ask("SET a x");
        assertThat(talk.ask("SORT a")).isEqualTo(Errors.WRONG_TYPE);
        assertThat(talk.ask("SORT a LIMIT x 1")).isEqualTo(Errors.NOT_AN_INTEGER);
    }

    @Test
    void theTargetIsAKeyWhereverItStands() {
        Command sort = talk.table().find(Request.of("SORT")).orElseThrow();
        assertThat(sort.keyPositions(Request.of("SORT a BY store STORE b STORE c GET store".split(" "))).orElseThrow())
                .containsExactly(1, 7);
        assertThat(sort.keyPositions(Request.of("SORT", "a", "STORE")).orElseThrow()).containsExactly(1);
    }

    @Test
    void storedTiesAreInByteOrderAndPropagatedAsTheResult() {
        talk.ask("SADD tied c a b");
        talk.heardReplay();
        talk.ask("SORT tied BY none_* ALPHA LIMIT 0 2 STORE out");
        assertThat(talk.heardReplay())
                .containsExactly("SORT tied BY none_* ALPHA LIMIT 0 2 STORE out", "RPUSH out a b", "LTRIM out -2 -1");
    }

    @Test
    void aRequestFromARedisMasterKeepsTheOrderOfASmallSet() {
        Conversation replica = new Conversation(Rooms.STORAGE, _ -> _ -> false, new SipHash(3, 4), Session.forReplay());
        replica.ask("SADD tied c a b");
        replica.ask("SORT tied BY none_* ALPHA STORE out");
        assertThat(replica.ask("LINDEX out 0")).isEqualTo(Reply.bulk("c"));
    }
}
