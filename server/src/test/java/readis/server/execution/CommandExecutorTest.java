package readis.server.execution;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.helpers.MessageFormatter;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.server.SteppedServer;
import readis.server.client.TestClient;
import readis.server.process.Log;

/// Examples of requests on their way through the dispatcher.
class CommandExecutorTest {

    private final SteppedServer server = new SteppedServer();

    @Test
    void usage() {
        TestClient client = server.connect();
        assertThat(client.ask("SET k v PX 100")).isEqualTo("OK");
        assertThat(client.ask("MULTI")).isEqualTo("OK");
        assertThat(client.ask("GET k")).isEqualTo("QUEUED");
        assertThat(client.ask("EXEC")).isEqualTo("[v]");
        server.advance(101);
        assertThat(client.send("GET k")).isEqualTo(Reply.NULL);
    }

    @Test
    void aBlockedClientIsServedBeforeTheNextRequest() {
        TestClient consumer = server.connect();
        TestClient producer = server.connect();
        assertThat(consumer.send("BLPOP jobs 0")).isEqualTo(Reply.NONE);
        assertThat(producer.ask("RPUSH jobs a")).isEqualTo("1");
        assertThat(consumer.takeReceived()).map(ReplyText::of).containsExactly("[jobs a]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            NOPE a      | "ERR unknown command 'NOPE', with args beginning with: 'a' "
            GET         | ERR wrong number of arguments for 'get' command
            CLIENT      | ERR wrong number of arguments for 'client' command
            CLIENT NOPE | ERR unknown subcommand 'NOPE'. Try CLIENT HELP.
            """)
    void aMalformedCallAbortsTheTransaction(String line, String error) {
        TestClient client = server.connect();
        client.send("MULTI");
        assertThat(client.ask(line)).isEqualTo(error);
        assertThat(client.ask("EXEC")).startsWith("EXECABORT");
    }

    @ParameterizedTest
    @ValueSource(strings = {"POST / HTTP/1.1", "host: localhost"})
    void anHttpRequestClosesTheConnectionWithoutAReply(String line) {
        for (TestClient browser : List.of(server.connect(), server.connect())) {
            assertThat(browser.send(line)).isEqualTo(Reply.NONE);
            assertThat(browser.isClosed()).isTrue();
        }
    }

    @Test
    void theWarningAboutHttpNamesTheClient() {
        TestClient browser = server.connect();
        StringBuilder log = new StringBuilder();
        Log.capture((text, values) -> log.append(MessageFormatter.basicArrayFormat(text, values)),
                () -> browser.send("POST / HTTP/1.1"));
        assertThat(log).contains("SECURITY ATTACK", "Connection from " + browser.address() + " aborted.");
    }

    @ParameterizedTest
    @CsvSource({"OFF, GET k, 0", "ON, GET k, 5", "ON, TOUCH k, 0"})
    void noTouchKeepsTheIdleTimeExceptForTouch(String mode, String line, String idleSeconds) {
        TestClient client = server.connect();
        client.send("SET k v");
        client.send("CLIENT NO-TOUCH " + mode);
        server.advance(5000);
        server.tick();
        client.send(line);
        assertThat(server.connect().ask("OBJECT IDLETIME k")).isEqualTo(idleSeconds);
    }

    @Test
    void anObserversLookupsAreNotCounted() {
        TestClient observer = server.connect();
        observer.client().state().observe();
        observer.send("GET k");
        assertThat(server.keyspace.misses()).isZero();
        server.connect().send("GET k");
        assertThat(server.keyspace.misses()).isOne();
    }

    @Test
    void theWarningAboutHttpIsRepeatedAfterAMinute() {
        List<Integer> warnedAfter = new ArrayList<>();

        for (int millis : List.of(0, 60_000, 1)) {
            server.advance(millis);
            Log.capture((_, _) -> warnedAfter.add(millis), () -> server.connect().send("POST / HTTP/1.1"));
        }

        assertThat(warnedAfter).containsExactly(0, 1);
    }
}
