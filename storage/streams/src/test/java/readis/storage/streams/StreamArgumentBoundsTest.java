package readis.storage.streams;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import readis.protocol.Reply;
import readis.storage.Conversation;
import readis.storage.Rooms;

/// The boundary values of IDs and delivery times.
class StreamArgumentBoundsTest {

    /// Redis parses the parts of an ID with `strtoull`.
    @Test
    void aNumberMayStartWithADigitAPlusOrWhitespace() {
        assertThat(IntStream.range(0, 256).mapToObj(Character::toString)
                .filter(first -> IdSyntax.number(first + "1").isPresent()).collect(Collectors.joining()))
                .isEqualTo("\t\n\u000b\f\r +0123456789");
    }

    /// The clock shows 1700000000000.
    @ParameterizedTest
    @CsvSource({"TIME -1, 0", "TIME 0, 1700000000000", "TIME 1699999999999, 1", "TIME 1700000000001, 0", "IDLE -1, 0",
        "IDLE 1700000000000, 1700000000000", "IDLE 1700000000001, 0"})
    void aDeliveryTimeBeforeTheEpochOrInTheFutureBecomesNow(String option, long idle) {
        Conversation server = new Conversation(Rooms.STORAGE);
        server.ask("XADD a 1-0 f v");
        server.ask("XGROUP CREATE a g 0");

        server.ask("XCLAIM a g p 0 1-0 FORCE JUSTID " + option);

        assertThat(server.ask("XPENDING a g - + 1")).isEqualTo(
                Reply.array(Reply.array(Reply.bulk("1-0"), Reply.bulk("p"), Reply.integer(idle), Reply.integer(1))));
    }
}
