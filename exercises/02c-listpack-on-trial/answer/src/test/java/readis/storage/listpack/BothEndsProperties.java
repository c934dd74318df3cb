package readis.storage.listpack;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.protocol.Bytes;

/// Backward traversal of a listpack.
class BothEndsProperties {

    /// Traversing with `last` and `previous` visits all entries in reverse order.
    @Property
    void fromTheRightItIsTheSameList(@ForAll("lists") List<Bytes> values) {
        Listpack pack = new Listpack();
        values.forEach(pack::append);
        List<Bytes> met = new ArrayList<>();
        for (int entry = pack.last(); entry != Listpack.NONE; entry = pack.previous(entry)) {
            met.add(pack.bytes(entry));
        }
        assertThat(met).isEqualTo(values.reversed());
    }

    /// The lists to try. What does backward traversal depend on?
    @Provide
    Arbitrary<List<Bytes>> lists() {
        return Arbitraries.of(0, 1, 125, 126, 127, 4096, 16_378, 16_379, 16_380, 20_000)
                .map(length -> Bytes.of("x".repeat(length))).list().ofMaxSize(4);
    }
}
