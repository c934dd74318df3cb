package readis.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import readis.protocol.Bytes;
import readis.protocol.Reply;

/// How the console is sent each type of reply.
class ReplyJsonTest {

    private static final Bytes TEXT = Bytes.of("12");
    private static final List<Reply> ITEMS = List.of(Reply.NULL_ARRAY);

    @Test
    void aValueKeepsItsType() {
        assertThat(json(new Reply.BulkError(TEXT))).isEqualTo("{type:error,value:12}");
        assertThat(json(new Reply.Verbatim(Bytes.of("txt"), TEXT))).isEqualTo("{type:text,value:12}");
        assertThat(json(new Reply.Double(1.5))).isEqualTo("{type:double,value:1.5}");
        assertThat(json(new Reply.Decimal(TEXT))).isEqualTo("{type:double,value:12}");
        assertThat(json(new Reply.BigNumber(TEXT))).isEqualTo("{type:integer,value:12}");
        assertThat(json(new Reply.Bool(true))).isEqualTo("{type:boolean,value:true}");
        assertThat(json(new Reply.Attribute(List.of(), Reply.OK))).isEqualTo("{type:status,value:OK}");
        assertThat(json(Reply.NONE)).isEqualTo("{type:none}");
    }

    @Test
    void aCollectionHasItsLengthAndItems() {
        assertThat(json(new Reply.Set(ITEMS))).isEqualTo("{type:set,length:1,items:[{type:null}]}");
        assertThat(json(new Reply.Push(ITEMS))).isEqualTo("{type:array,length:1,items:[{type:null}]}");
    }

    @Test
    void itemsBelowThirtyTwoLevelsAreOmitted() {
        Reply deep = Stream.<Reply>iterate(Reply.OK, Reply::array).skip(32).findFirst().orElseThrow();

        assertThat(json(deep)).contains("OK");
        assertThat(json(Reply.array(deep))).doesNotContain("OK");
        assertThat(json(new Reply.Array(Collections.nCopies(40, Reply.array(Reply.OK))))).doesNotContain("items:[]");
    }

    @Test
    void aNumberThatJsonLacksBecomesAString() {
        assertThat(Json.of(List.of(1.5, Double.POSITIVE_INFINITY))).isEqualTo("[1.5,\"Infinity\"]");
    }

    /// Without the quotes.
    private static String json(Reply reply) {
        return Json.of(new Excerpt(Excerpt.DEFAULT_LENGTH).reply(reply)).replace("\"", "");
    }
}
