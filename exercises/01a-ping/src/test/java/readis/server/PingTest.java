package readis.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import readis.kit.Task;
import readis.kit.ValueText;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;

/// Tasks 2 and 3: your PING on a whole server, over a real socket.
class PingTest {

    private final TestServer server = TestServer.start();
    private final WireClient client = server.connect();

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    @Test
    @Task(2)
    void pingAnswersPong() {
        assertThat(client.call("PING")).isEqualTo(Reply.PONG);
    }

    @Test
    @Task(2)
    void itAnswersAsOftenAsItIsAsked() {
        client.send("PING\r\nping\r\n*1\r\n$4\r\nPiNg\r\n");
        for (int i = 0; i < 3; i++) {
            assertThat(client.reply()).isEqualTo(Reply.PONG);
        }
    }

    @Test
    @Task(3)
    void pingGivesBackItsMessage() {
        assertThat(client.call("PING hello")).isEqualTo(Reply.bulk("hello"));
        assertThat(client.call("PING \"two words\"")).isEqualTo(Reply.bulk("two words"));
        assertThat(client.call("PING \"\"")).isEqualTo(Reply.bulk(""));
    }

    @Test
    @Task(3)
    void moreWordsAreAMistake() {
        assertRefusesMoreWords();
        client.call("HELLO 3");
        assertRefusesMoreWords();
        client.call("SUBSCRIBE news");
        assertRefusesMoreWords();
    }

    private void assertRefusesMoreWords() {
        for (String line : List.of("PING one two", "PING one two three", "PING one one", "PING \"\" \"\"")) {
            assertThat(client.call(line)).as(line)
                    .isEqualTo(Reply.error("ERR wrong number of arguments for 'ping' command"));
        }
    }

    @Test
    @Task(3)
    void whoListensHearsAnArray() {
        client.call("SUBSCRIBE news");
        assertThat(client.call("PING")).isEqualTo(Reply.array(Reply.bulk("pong"), Reply.bulk("")));
        assertThat(client.call("PING hello")).isEqualTo(Reply.array(Reply.bulk("pong"), Reply.bulk("hello")));
    }

    @Test
    @Task(3)
    void aSubscriberGetsTheUsualRepliesInResp3() {
        client.call("HELLO 3");
        client.call("SUBSCRIBE news");
        assertThat(client.call("PING")).isEqualTo(Reply.PONG);
        assertThat(client.call("PING hello")).isEqualTo(Reply.bulk("hello"));
    }

    @Test
    @Task(3)
    void aSubscriberMayNotSendMoreWordsEither() {
        client.call("SUBSCRIBE news");
        assertRefusesMoreWords();
    }

    @Test
    @Task(3)
    void theMessageMayBeAnyBytes() {
        Bytes message = Bytes.ofLatin1(" Aa\u00ff\0\r\n");
        assertThat(client.call(Request.of(List.of(Bytes.of("PING"), message)))).isEqualTo(new Reply.Bulk(message));
        client.call("SUBSCRIBE news");
        assertThat(client.call(Request.of(List.of(Bytes.of("PING"), message))))
                .isEqualTo(Reply.array(Reply.bulk("pong"), new Reply.Bulk(message)));
    }

    @Test
    @Task(2)
    void pongIsASimpleStringInResp3Too() {
        client.call("HELLO 3");
        assertThat(client.call("PING")).isEqualTo(Reply.PONG);
    }

    @Test
    @Task(3)
    void onlyACurrentSubscriberGetsAnArray() {
        client.call("SUBSCRIBE news");
        assertThat(client.call("PING")).isInstanceOf(Reply.Array.class);
        client.call("UNSUBSCRIBE news");
        assertThat(client.call("PING PONG")).isEqualTo(Reply.bulk("PONG"));
    }

    @Test
    @Task(3)
    void everyKindOfClientGetsEachMessageOnce() {
        client.call("SUBSCRIBE news");
        try (WireClient other = server.connect()) {
            assertEchoes(client, message -> Reply.array(Reply.bulk("pong"), Reply.bulk(message)),
                    Reply.array(Reply.bulk("pong"), Reply.bulk("")));
            assertEchoes(other, Reply::bulk, Reply.PONG);
            other.call("HELLO 3");
            assertEchoes(other, Reply::bulk, Reply.PONG);
            other.call("SUBSCRIBE news");
            assertEchoes(other, Reply::bulk, Reply.PONG);
        }
    }

    private static void assertEchoes(WireClient client, Function<Bytes, Reply> echo, Reply bare) {
        for (String text : List.of("", " ", "7", "PING", "pong", "A\u00ff\0\r\n", "long".repeat(20_000))) {
            Bytes message = Bytes.ofLatin1(text);
            assertThat(client.call(Request.of(List.of(Bytes.of("PING"), message)))).as("PING %s", ValueText.of(message))
                    .isEqualTo(echo.apply(message));
            assertThat(client.call("PING")).as("a bare PING after one with a message").isEqualTo(bare);
        }
    }
}
