package readis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.ReplyText;
import readis.protocol.Request;

/// The slot as a client sees it, for long and binary keys. [ClusterProperties] has every short arrangement of braces.
class KeySlotProperties {

    private final ScriptedNode node = new ScriptedNode("d", Topology.of("a master - 1 0-16383", "d slave a 0"));

    @Property(tries = 500)
    @Law("CLU-1")
    void keyslotAndRedirectionsGiveTheSlotOfTheFormula(@ForAll("keys") byte[] key) {
        Bytes name = Bytes.owning(key);
        Bytes hashed = Bytes.ofLatin1(name.toLatin1().replaceFirst("(?s)^[^{]*\\{([^}]+)}.*", "$1"));
        int slot = ClusterProperties.bitwiseSlot(hashed);

        Request keyslot = Request.of(List.of(Bytes.of("CLUSTER"), Bytes.of("KEYSLOT"), name));
        assertThat(ReplyText.of(node.command(keyslot).handler().orElseThrow().handle(node.session, keyslot)))
                .as("the reply to CLUSTER KEYSLOT").isEqualTo(String.valueOf(slot));
        for (String command : List.of("GET", "MGET")) {
            assertThat(node.verdict(node.cluster.gates()::check, Request.of(List.of(Bytes.of(command), name))))
                    .as("the reply to %s on a node without slots", command).isEqualTo("MOVED " + slot + " a:6379");
        }
        Statistics.label("has a tag").collect(!hashed.equals(name)).coverage(coverage -> {
            coverage.check(true).percentage(share -> share > 3);
            coverage.check(false).percentage(share -> share > 3);
        });
    }

    /// The bytes 0xFB and 0xFD are the braces with the high bit set.
    @Provide
    Arbitrary<byte[]> keys() {
        return Arbitraries.of("a", "{", "}", "{a", "a}", "A", " ", "\\", "\0", "\n", "û", "ý", "x".repeat(1100))
                .list().ofMaxSize(10).map(parts -> Bytes.ofLatin1(String.join("", parts)).toArray());
    }
}
