package readis.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class LazyListTest {

    private final List<Reply> numbers = new LazyList<>(2, Reply::integer);

    @Test
    void equalsTheListOfItsItems() {
        assertThat(new Reply.Array(numbers)).isEqualTo(Reply.array(Reply.integer(0), Reply.integer(1)));
        assertThatThrownBy(() -> numbers.get(2)).isInstanceOf(IndexOutOfBoundsException.class);
    }

    @Test
    void aReplyKeepsItWithoutCreatingItsItems() {
        List<Reply.Entry> entries = new LazyList<>(2, i -> Reply.entry("key", Reply.integer(i)));
        assertThat(new Reply.Array(numbers).items()).isSameAs(numbers);
        assertThat(new Reply.Map(entries).entries()).isSameAs(entries);
    }
}
