package readis.tagging;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.command.Errors;
import readis.storage.Conversation;

class TaggingTest {

    private final List<Bytes> sent = new ArrayList<>();
    private final Tagging module = new Tagging();
    private final Conversation client = new Conversation(TaggingHarness.rooms(() -> module, sent));

    @Test
    void usage() {
        assertThat(client.ask("SETTAG page:1 hello products start")).isEqualTo(Reply.OK);
        assertThat(client.ask("SETTAG page:2 hello products")).isEqualTo(Reply.OK);
        assertThat(client.ask("SET page:3 hello")).isEqualTo(Reply.OK);
        assertThat(client.ask("TAGCOUNT products")).isEqualTo(Reply.integer(2));
        assertThat(client.ask("INVALIDATE products")).isEqualTo(Reply.integer(2));
        assertThat(TaggedScenario.bulks(client.ask("KEYS *"))).containsExactly("page:3");
    }

    @Test
    void settagTakesTheTimesOfSet() {
        client.ask("SETTAG k v EX 100 t");
        assertThat(client.ask("TTL k")).isEqualTo(client.ask("TTL k"));
        assertThat(client.holds("k").orElseThrow().deadline()).contains(client.clock().millis() + 100_000);
        client.ask("SETTAG k v t KEEPTTL");
        assertThat(client.holds("k").orElseThrow().deadline()).contains(client.clock().millis() + 100_000);
        client.ask("SETTAG k v t px 5");
        client.pass(6);
        assertThat(client.ask("TAGS k")).isEqualTo(new Reply.Set(List.of()));
        assertThat(client.ask("TAGKEYS t")).isEqualTo(Reply.EMPTY_ARRAY);
    }

    @Test
    void whatIsWrongChangesNothing() {
        assertThat(client.ask("SETTAG k v EX 100")).isEqualTo(Errors.SYNTAX);
        assertThat(client.ask("SETTAG k v t EX 100 PX 100")).isEqualTo(Errors.SYNTAX);
        assertThat(client.ask("SETTAG k v t EX soon")).isEqualTo(Errors.NOT_AN_INTEGER);
        assertThat(client.ask("SETTAG k v t EX 0")).isEqualTo(Errors.invalidExpireTime("set"));
        assertThat(client.ask("TAG k t")).isEqualTo(Reply.integer(0));
        assertThat(client.ask("TAGKEYS t nothing")).isEqualTo(Reply.error("ERR invalid cursor"));
        assertThat(client.ask("TAGKEYS t 0 SLOWLY")).isEqualTo(Errors.SYNTAX);
        assertThat(client.ask("EXISTS k")).isEqualTo(Reply.integer(0));
        assertThat(client.heardEffects()).isEmpty();
    }

    @Test
    void aNewValueLeavesTheTags() {
        client.ask("SETTAG k v t");
        client.ask("SET k w");
        assertThat(TaggedScenario.bulks(client.ask("TAGS k"))).containsExactly("t");
    }

    @Test
    void anyKeyCanHaveTags() {
        client.ask("RPUSH list a b");
        assertThat(client.ask("TAG list t u t")).isEqualTo(Reply.integer(2));
        assertThat(client.ask("UNTAG list t v")).isEqualTo(Reply.integer(1));
        assertThat(TaggedScenario.bulks(client.ask("TAGS list"))).containsExactly("u");
        client.ask("LPOP list 2");
        assertThat(client.ask("TAGCOUNT u")).isEqualTo(Reply.integer(0));
    }

    @Test
    void aCursorShowsABigTagInSteps() {
        Set<String> seen = new TreeSet<>();
        for (int i = 0; i < 1000; i++) {
            client.ask("SETTAG k%s v t".formatted(i));
        }
        String cursor = "0";
        do {
            Reply.Array step = (Reply.Array) client.ask("TAGKEYS t " + cursor + " COUNT 20");
            List<String> keys = TaggedScenario.bulks(step.items().getLast());
            assertThat(keys).hasSizeLessThan(60);
            seen.addAll(keys);
            cursor = ((Reply.Bulk) step.items().getFirst()).value().toString();
        } while (!cursor.equals("0"));
        assertThat(seen).hasSize(1000);
    }

    @Test
    void replicasHearWhichKeysHaveGone() {
        client.ask("SETTAG a v t");
        client.heardEffects();
        client.ask("INVALIDATE t");
        assertThat(client.heardReplay()).containsExactly("UNLINK a");
    }

    @Test
    void otherMastersDoTheSame() {
        client.ask("INVALIDATE t u");
        client.ask("TAGDEL w");
        client.ask("SETTAG a v t");
        client.ask("SETTAG b v u");
        client.ask("SETTAG c v w");
        client.heardEffects();
        sent.forEach(module::received);
        module.received(Bytes.of("*2\r\n$1"));
        assertThat(TaggedScenario.bulks(client.ask("KEYS *"))).containsExactly("c");
        assertThat(client.ask("TAGS c")).isEqualTo(new Reply.Set(List.of()));
        assertThat(client.heardReplay()).containsExactly("UNLINK a b", "TAGDEL w");
        assertThat(sent).hasSize(2);
    }

    @Test
    void aLastWordIsATagEvenIfItNamesAnExpiryOption() {
        assertThat(client.ask("SETTAG a 1 t EX")).isEqualTo(Reply.OK);

        assertThat(TaggedScenario.bulks(client.ask("TAGS a"))).containsExactly("EX", "t");
    }

    @Test
    void tagscanStopsNearItsCount() {
        client.ask("SET a 1");
        for (int i = 0; i < 200; i++) {
            client.ask("TAG a t" + i);
        }

        assertThat(TaggedScenario.bulks(((Reply.Array) client.ask("TAGSCAN 0 COUNT 5")).items().getLast()))
                .hasSizeBetween(5, 12);
    }
}
