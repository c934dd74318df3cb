package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import readis.kit.Task;
import readis.protocol.Reply;

/// A whole server with real sockets and a manual clock.
@Task(5)
class FrequencyServerTest {

    private final TestServer server = TestServer.start("--hotkeys-tracking", "yes");
    private final WireClient client = server.connect();

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    private void get(String key, int times) {
        for (int i = 0; i < times; i++) {
            client.call("GET " + key);
        }
    }

    /// After half a minute 600 requests count as 300, and the 30 seconds as 21.6.
    @Test
    void aRateIsThatOfTheLastMinute() {
        get("product:17", 600);
        get("cart:4", 5);
        assertThat(client.call("HOTKEYS FREQUENCY cart:4")).as("5 requests in the first second").isEqualTo(Reply.bulk("5"));
        assertThat(client.call("HOTKEYS FREQUENCY cart:4")).as("asking is not an access").isEqualTo(Reply.bulk("5"));
        server.clock().advance(Duration.ofSeconds(30));
        // HOTKEYS applies the decay, as the timer would have done during those 30 seconds.
        client.call("HOTKEYS");
        assertThat(client.call("HOTKEYS FREQUENCY product:17")).as("a decayed count of 300 in a decayed time of 21.6 s")
                .isEqualTo(Reply.bulk("13.9"));
    }

    @Test
    void aKeyNeedNotBeAmongTheHottest() {
        client.call(IntStream.range(0, 3000).mapToObj(key -> " Cart:" + key).collect(Collectors.joining("", "MGET", "")));
        for (int key = 0; key < 3000; key += 100) {
            assertThat(client.call("HOTKEYS FREQUENCY Cart:" + key)).as("one of 3000 keys that were read once each")
                    .isNotEqualTo(Reply.bulk("0"));
        }
    }

    @Test
    void inAnotherDatabaseItIsAnotherKey() {
        get("cart:4", 5);
        client.call("SELECT 1");
        assertThat(client.call("HOTKEYS FREQUENCY cart:4")).isEqualTo(Reply.bulk("0"));
        get("cart:4", 2);
        assertThat(client.call("HOTKEYS FREQUENCY cart:4")).isEqualTo(Reply.bulk("2"));
    }

    @Test
    void whileNothingIsCountedTheClientLearnsHowToBegin() {
        client.call("CONFIG SET hotkeys-tracking no");
        assertThat(client.call("HOTKEYS FREQUENCY cart:4")).isInstanceOf(Reply.Error.class)
                .asString().contains("CONFIG SET hotkeys-tracking yes");
    }
}
