package readis.storage.listpack;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.EncodedReplies;
import readis.protocol.Reply;

/// Splitting and joining, which quicklists rely on, and the ways to read and write that bypass strings.
class ListpackSplitProperties {

    /// Equal lists have equal bytes, so comparing bytes also checks the header and every back length.
    private static Listpack of(List<String> elements) {
        Listpack listpack = new Listpack();
        elements.forEach(element -> listpack.append(Bytes.of(element)));
        return listpack;
    }

    @Provide
    Arbitrary<List<String>> lists() {
        return Arbitraries.of("", "a", "7", "-5000", "b".repeat(200)).list().ofMinSize(1).ofMaxSize(5);
    }

    @Property(tries = 200)
    @Law("STO-20")
    void aSplitAtAnyEntryGivesBothPartsAndJoinsAgain(@ForAll("lists") List<String> elements) {
        for (int index = 0; index < elements.size(); index++) {
            Listpack front = of(elements);
            Listpack copy = front.copy();

            Listpack back = front.split(front.entry(index));

            assertThat(front.bytes()).isEqualTo(of(elements.subList(0, index)).bytes());
            assertThat(back.bytes()).isEqualTo(of(elements.subList(index, elements.size())).bytes());
            front.appendAll(back);
            assertThat(List.of(front.bytes(), copy.bytes())).containsOnly(of(elements).bytes());
        }
    }

    @Property(tries = 100)
    @Law("STO-20")
    void entriesGoIntoRepliesAndNumbersReplaceThem(@ForAll("lists") List<String> elements) {
        Listpack listpack = of(elements);
        EncodedReplies.Builder replies = new EncodedReplies.Builder();
        for (int entry = listpack.first(); entry != Listpack.NONE; entry = listpack.next(entry)) {
            listpack.addTo(replies, entry);
            listpack.replace(entry, 300);
        }
        listpack.insert(listpack.first(), 300);
        listpack.trim();

        assertThat(List.<Reply>copyOf(replies.end())).isEqualTo(elements.stream().map(Reply::bulk).toList());
        assertThat(listpack.bytes()).isEqualTo(of(Collections.nCopies(elements.size() + 1, "300")).bytes());
        assertThat(listpack.weight()).isBetween(28L + listpack.byteSize(), 44L + listpack.byteSize());
    }

    /// Beside the string: 7 bytes for the listpack, 1, 2 or 5 for the entry's header, and 1 or 2 for its back length.
    @Example
    @Law("STO-20")
    void aStringGetsTheShortestHeaderThatHoldsItsLength() {
        assertThat(Stream.of(63, 64, 4095, 4096).map(length -> of(List.of("x".repeat(length))).byteSize() - length))
                .containsExactly(9, 10, 11, 14);
    }
}
