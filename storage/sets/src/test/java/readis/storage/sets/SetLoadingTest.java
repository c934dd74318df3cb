package readis.storage.sets;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.Bytes;
import readis.storage.SipHash;
import readis.storage.listpack.Listpack;

/// Sets that come from an RDB file.
class SetLoadingTest {

    @ParameterizedTest
    @CsvSource({"02000000 02000000 ffff 0100, true", "04000000 01000000 01000000, true",
        "08000000 01000000 0100000000000000, true", "02000000 00000000, true", "02000000 0000, false",
        "03000000 01000000 010000, false", "02000000 02000000 0100, false", "02000000 01000000 0100 0200, false",
        "02000000 02000000 0100 0100, false", "02000000 03000000 0100 0300 0200, false", "02000000 ffffffff, false"})
    void anIntsetNeedsAWidthItsLengthAndAscendingNumbers(String hex, boolean isValid) {
        Bytes bytes = Bytes.owning(HexFormat.of().parseHex(hex.replace(" ", "")));
        assertThat(Intset.read(bytes).map(Intset::bytes).stream()).isEqualTo(isValid ? List.of(bytes) : List.of());
    }

    @ParameterizedTest
    @CsvSource({"2, intset, listpack", "3, hashtable, hashtable"})
    void aLoadedSetObeysTheLimitsAndKeepsItsMembers(int size, String ofNumbers, String ofListpack) {
        SetEncodings encodings = new SetEncodings(new SipHash(1, 2));
        encodings.directives().stream().filter(limit -> limit.name().endsWith("-entries")).forEach(limit -> limit.set("2"));
        Intset numbers = Intset.empty();
        Listpack pack = new Listpack();
        List<Bytes> members = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            numbers.add(i);
            pack.append(i);
            members.add(Bytes.of(i));
        }
        List<SetValue> sets = List.of(encodings.of(numbers), encodings.of(pack));
        assertThat(sets).map(SetValue::encoding).containsExactly(ofNumbers, ofListpack);
        assertThat(encodings.setFor(size).encoding()).isEqualTo(ofNumbers);
        for (SetValue set : sets) {
            assertThat(set.intset().isPresent()).isEqualTo(set.encoding().equals("intset"));
            assertThat(set.listpack().isPresent()).isEqualTo(set.encoding().equals("listpack"));
            assertThat(set.table().isPresent()).isEqualTo(set.encoding().equals("hashtable"));
            SetValue copy = set.copy();
            assertThat(members).allMatch(set::remove);
            assertThat(members).hasSize(copy.size()).allMatch(copy::contains);
        }
    }
}
