package readis.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplyTest {

    /// EXEC encodes a reply only after the later commands have run.
    @Test
    void anArrayDoesNotChangeWithTheListThatItWasMadeFrom() {
        List<Reply> items = new ArrayList<>(List.of(Reply.OK));
        Reply.Array array = new Reply.Array(items);

        items.clear();

        assertThat(array.items()).containsExactly(Reply.OK);
    }
}
