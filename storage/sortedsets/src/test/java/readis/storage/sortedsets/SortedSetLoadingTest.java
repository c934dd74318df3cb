package readis.storage.sortedsets;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.Bytes;
import readis.seed.Seed;
import readis.storage.SipHash;
import readis.storage.listpack.Listpack;

/// Sorted sets that come from an RDB file.
class SortedSetLoadingTest {

    @ParameterizedTest
    @CsvSource({"a 1, listpack", "b -inf a 0.5, listpack", "a 1 b 1, listpack", "a 1 b 2 c 3, skiplist", "a 1 b, refused",
        "a x, refused", "a nan, refused", "a 2 b 1, refused", "b 1 a 1, refused", "a 1 a 1, refused",
        "a -inf b -inf, listpack", "b -inf a -inf, refused", "a 1 b x, refused"})
    void aListpackNeedsAscendingPairsOfMemberAndScore(String elements, String encoding) {
        SortedSetEncodings encodings = new SortedSetEncodings(new SipHash(1, 2), Seed.random());
        encodings.directives().getFirst().set("2");
        Listpack pack = new Listpack();
        List.of(elements.split(" ")).forEach(element -> pack.append(Bytes.of(element)));
        int pairs = pack.size() / 2;

        Optional<SortedSet> loaded = encodings.of(pack);
        assertThat(loaded.map(SortedSet::encoding).orElse("refused")).isEqualTo(encoding);
        loaded.ifPresent(set -> {
            assertThat(set.listpack()).isEqualTo(Optional.of(pack).filter(_ -> encoding.equals("listpack")));
            assertThat(set.table().isPresent()).isEqualTo(encoding.equals("skiplist"));
            SortedSet copy = set.copy();
            set.loosen();
            assertThat(set.encoding()).isEqualTo("skiplist");
            assertThat(set.remove(Bytes.of("a"))).isTrue();
            assertThat(List.of(set.size(), copy.size())).containsExactly(pairs - 1, pairs);
        });
    }
}
