package readis.namespaces;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.protocol.Bytes;

/// Ways in which namespaces could lose a definition or a key.
class NamespaceDurabilityTest {

    private final NamespaceHarness server = new NamespaceHarness(new Namespaces());

    @ParameterizedTest
    @ValueSource(strings = {"NSCREATE other", "NSLIMIT shop MAXKEYS 3", "NSDEL shop"})
    void aChangedDefinitionCountsTowardsTheNextSave(String line) {
        server.ask("NSCREATE shop");
        long before = server.effects().changes();

        server.ask(line);

        assertThat(server.effects().changes()).isEqualTo(before + 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT 0", "NSUSE shop"})
    void aDefaultTtlDoesNotApplyOutsideItsNamespace(String selection) {
        server.ask("NSCREATE cache TTL 60");
        server.ask("NSCREATE shop");
        server.ask(selection);

        server.ask("SET a 1");

        assertThat(server.selected().size()).isOne();
        assertThat(server.selected().deadline(Bytes.of("a"))).isEmpty();
    }
}
