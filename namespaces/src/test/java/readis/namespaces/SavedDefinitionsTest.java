package readis.namespaces;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.protocol.Reply;

class SavedDefinitionsTest {

    private static final String SHOP = "shop,db=1,maxkeys=2,maxmemory=1024,ttl=60";

    private final NamespaceHarness server = new NamespaceHarness(new Namespaces());

    private void loadUser(String rule) {
        server.userOf(server.rule().parse(rule).orElseThrow());
    }

    @Test
    void theNamespaceOfTheDataWins() {
        server.ask("NSCREATE shop DB 3");
        loadUser(SHOP);

        assertThat(server.ask("NSUSE shop")).isEqualTo(Reply.integer(3));
    }

    @Test
    void aReplicaOrAPausedMasterKeepsTheDefinitionForLater() {
        loadUser("shop,db=2");
        loadUser(SHOP);
        server.isPaused = true;
        assertThat(server.ask("NAMESPACES")).isEqualTo(Reply.EMPTY_ARRAY);
        server.isPaused = false;
        server.isReplaying = true;
        assertThat(server.ask("NAMESPACES")).isEqualTo(Reply.EMPTY_ARRAY);
        assertThat(server.rule().saved("shop")).isEqualTo(SHOP);

        server.isReplaying = false;
        assertThat(server.ask("NSUSE shop")).isEqualTo(Reply.integer(1));
    }

    @Test
    void aDefinitionNeedsAUserAndAFreeDatabase() {
        server.ask("SET foreign v");
        server.ask("NSCREATE blog");

        List.of(SHOP, "filled,db=0", "missing,db=16").forEach(this::loadUser);
        assertThat(server.rule().parse("unused,db=5")).contains("unused");

        assertThat(server.ask("NAMESPACES")).isEqualTo(Reply.array(Reply.bulk("blog")));
        server.ask("NSDEL blog");
        assertThat(server.ask("NAMESPACES")).as("a refused definition is not tried again").isEqualTo(Reply.EMPTY_ARRAY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1st,db=1", "a,db=", "a,db=99999999999", "a,db=1,size=2", "a,db=1,ttl=x", "a,db=1,ttl"})
    void aMalformedDefinitionIsRefused(String rule) {
        assertThat(server.rule().parse(rule)).isEmpty();
    }
}
