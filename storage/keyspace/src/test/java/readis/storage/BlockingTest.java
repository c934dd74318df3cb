package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.protocol.command.CommandException;
import readis.protocol.command.Session;

/// Timeouts, and the retries that [BlockedClients] saves, which no reply shows.
class BlockingTest {

    private final TestDatabase database = new TestDatabase(StubCommands.ALL);
    private final List<Long> retried = new ArrayList<>();

    private void block(long client, String line) {
        assertThat(database.execute(new Session(client, true), Request.of(line.split(" "))).reply()).isEqualTo(Reply.NONE);
    }

    private void serve() {
        database.keyspace().blockedClients().serve((client, request) -> {
            retried.add(client.id());
            database.execute(client, request);
        });
    }

    @Test
    void onlyClientsThatMayFindSomethingAreRetried() {
        block(1, "BTAKE 0 1 a");
        block(2, "BTAKE 0 1 a");
        database.given("PUT a 1", "GROW b 1");
        serve();
        database.given("DEL a", "GROW a 1", "EXPIRE a -1");
        serve();
        assertThat(retried).isEmpty();

        database.given("GROW a 1");
        serve();

        assertThat(retried).containsExactly(1L);
    }

    @Test
    void aClientThatBlocksWhileAQueueIsServedWaitsForTheNextChange() {
        block(1, "BTAKE 0 2 a");
        database.given("GROW a 1");

        database.keyspace().blockedClients().serve((client, _) -> {
            retried.add(client.id());
            block(2, "BTAKE 0 2 a");
        });

        assertThat(retried).containsExactly(1L);
    }

    @Test
    void aTimeoutIsRoundedUpToMillisecondsAndZeroIsForever() {
        assertThat(Stream.of("0", "0.0001", "1.5", "-0.0001").map(word -> Wait.seconds(Bytes.of(word), 100)))
                .containsExactly(Wait.FOREVER, 101L, 1600L, Wait.FOREVER);
        assertThat(Stream.of(0L, 1L, Long.MAX_VALUE - 100).map(number -> Wait.milliseconds(Bytes.of(number), 100)))
                .containsExactly(Wait.FOREVER, 101L, Long.MAX_VALUE);
    }

    @Test
    void aBadTimeoutGetsTheErrorOfRedis() {
        assertThat(Stream.of("x", "-1", "1e16").map(word -> error(() -> Wait.seconds(Bytes.of(word), 0)))).containsExactly(
                "ERR timeout is not a float or out of range", "ERR timeout is negative", "ERR timeout is out of range");
        assertThat(Stream.of("1.5", "-1", "9223372036854775807")
                .map(word -> error(() -> Wait.milliseconds(Bytes.of(word), 1))))
                .containsExactly("ERR timeout is not an integer or out of range", "ERR timeout is negative",
                        "ERR timeout is out of range");
    }

    private static String error(LongSupplier parsing) {
        try {
            return "accepted as " + parsing.getAsLong();
        } catch (CommandException refused) {
            return ReplyText.of(refused.error());
        }
    }
}
