package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;
import readis.protocol.Reply;

/// The indent of a nested array grows with the number of digits in its position.
class NestedArrayProperties {

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("CLI-2")
    void nestedItemsAreAligned(@ForAll @IntRange(min = 1, max = 101) int position) {
        List<Reply> items = new ArrayList<>(Collections.nCopies(position - 1, Reply.OK));
        items.add(new Reply.Array(List.of(Reply.bulk("a"), Reply.bulk("b"))));

        List<String> lines = ReplyFormatter.TERMINAL.format(new Reply.Array(items)).toLatin1().lines().toList();

        String first = lines.get(position - 1);
        String second = lines.get(position);
        assertThat(second.indexOf('b')).withFailMessage("The items of the nested array are not aligned:%n%s%n%s",
                first, second).isEqualTo(first.indexOf('a'));
    }
}
