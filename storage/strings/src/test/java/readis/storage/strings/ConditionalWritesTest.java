package readis.storage.strings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.Reply;
import readis.storage.Conversation;
import readis.storage.Rooms;

/// SET with a comparison, DELEX, DELIFEQ and MSETEX. The replies are those of Redis 8.8 and Valkey 9.1.
class ConditionalWritesTest {

    private final Conversation client = new Conversation(Rooms.STORAGE);

    @Test
    void usage() {
        client.ask("SET k 0");
        assertThat(client.ask("SET k 1 IFEQ 0")).isEqualTo(Reply.OK);
        assertThat(client.ask("SET k 2 IFEQ 0")).isEqualTo(Reply.NULL);
        assertThat(client.ask("DIGEST k")).isEqualTo(Reply.bulk("65cd25028f98f158"));
        assertThat(client.ask("DELEX k IFDEQ 65cd25028f98f158")).isEqualTo(Reply.integer(1));
    }

    @ParameterizedTest
    @CsvSource({"SET k 2 IFEQ 1 GET KEEPTTL, SET k 2 KEEPTTL", "SET k 2 IFNE 1, ''", "SET new 2 IFNE 1, SET new 2",
        "SET new 2 IFEQ 1, ''", "SET k 2 IFDNE 65CD25028F98F158, ''", "DELEX k, DEL k", "DELEX k IFNE 1, ''",
        "DELEX new IFNE 1, ''", "DELIFEQ k 1, DEL k", "DELIFEQ k 2, ''", "MSETEX 2 new 1 k 2 NX, ''",
        "MSETEX 2 k 2 new 1 XX, ''",
        "MSETEX 2 k 2 n 1 EXAT 4102444800, SET k 2 PXAT 4102444800000; SET n 1 PXAT 4102444800000"})
    void effectsAreUnconditionalCommandsOfRedis72(String line, String effects) {
        client.ask("SET k 1");
        client.heardEffects();
        client.ask(line);
        assertThat(String.join("; ", client.heardReplay())).isEqualTo(effects);
    }

    @Test
    void anExpiredValueMatchesNothing() {
        client.ask("MSETEX 2 a 1 b 1 PX 5");
        client.pass(6);
        assertThat(client.ask("SET a 2 IFEQ 1")).isEqualTo(Reply.NULL);
        assertThat(client.ask("DELIFEQ b 1")).isEqualTo(Reply.integer(0));
    }

    @ParameterizedTest
    @CsvSource({"SET k 2 IFDEQ 1 GET, 16 hexadecimal", "SET k 2 NX IFEQ 1, syntax", "SET k 2 IFEQ, syntax",
        "SET k 2 IFEQ 1 IFNE 2, syntax", "DELEX k IFEQ, wrong number", "DELEX k IF 1, Invalid condition",
        "MSETEX 2 k 2, key-value pairs", "MSETEX 99999999999 k 2, invalid numkeys", "MSETEX 1 k 2 IFEQ 1, syntax"})
    void aMistakeChangesNothing(String line, String error) {
        client.ask("SET k 1");
        assertThat(client.ask(line).toString()).contains(error);
        assertThat(client.ask("GET k")).isEqualTo(Reply.bulk("1"));
    }
}
