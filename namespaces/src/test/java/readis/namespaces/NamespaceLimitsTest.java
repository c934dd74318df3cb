package readis.namespaces;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.command.Errors;

/// Each limit at its exact boundary.
class NamespaceLimitsTest {

    private final NamespaceHarness server = new NamespaceHarness(new Namespaces());

    @BeforeEach
    void fillTwoDatabases() {
        List.of("SET outside 1", "NSCREATE shop", "NSUSE shop", "SADD set a b").forEach(server::ask);
    }

    @ParameterizedTest
    @ValueSource(strings = {"MOVE outside 1", "COPY outside outside DB 1"})
    void aKeyFromAnotherDatabaseIsRefusedOnceTheMemoryLimitIsReached(String line) {
        long used = server.selected().weight();
        server.ask("SELECT 0");

        server.ask("NSLIMIT shop MAXMEMORY " + used);
        assertThat(ReplyText.of(server.ask(line))).startsWith("NSFULL");
        server.ask("NSLIMIT shop MAXMEMORY " + (used + 1));
        assertThat(server.ask(line)).isEqualTo(Reply.integer(1));
    }

    @Test
    void aWriteIsRefusedOnceTheMemoryLimitIsReached() {
        long used = server.selected().weight();

        server.ask("NSLIMIT shop MAXMEMORY " + used);
        assertThat(ReplyText.of(server.ask("SET k v")))
                .startsWith("NSFULL the namespace 'shop' has a memory limit of " + used + " bytes:");
        server.ask("NSLIMIT shop MAXMEMORY " + (used + 1));
        assertThat(server.ask("SET k v")).isEqualTo(Reply.OK);
    }

    @Test
    void smoveCannotCreateAKeyOverTheLimitButOtherCommandsOnAMissingKeyRun() {
        server.ask("NSLIMIT shop MAXKEYS 1");

        assertThat(ReplyText.of(server.ask("SMOVE set other a"))).startsWith("NSFULL");
        assertThat(server.ask("SREM other a")).isEqualTo(Reply.integer(0));
        assertThat(server.ask("RENAMENX set other")).isEqualTo(Reply.integer(1));
    }

    @Test
    void zeroIsAValidLimitAndFifteenTheLastDatabase() {
        assertThat(server.ask("NSCREATE last DB 16")).isEqualTo(Errors.NO_SUCH_DATABASE);
        assertThat(server.ask("NSCREATE last DB 15 MAXKEYS 0 TTL 0")).isEqualTo(Reply.integer(15));
    }
}
