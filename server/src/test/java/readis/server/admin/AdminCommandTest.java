package readis.server.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.util.concurrent.CompletableFuture;
import org.json.JSONObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import readis.protocol.Reply;

/// Commands that are typed into the console page.
class AdminCommandTest {

    @Test
    void usage() {
        try (AdminHarness pages = new AdminHarness()) {
            assertThat(pages.type("SET k \"a \\xff value\"").get("reply").toString())
                    .isEqualTo("{\"type\":\"status\",\"value\":\"OK\"}");
            assertThat(pages.call("STRLEN k")).isEqualTo(Reply.integer(9));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "INCR n        | {\"type\":\"integer\",\"value\":\"1\"}",
        "GET missing   | {\"type\":\"null\"}",
        "ECHO '<b>'    | {\"type\":\"string\",\"value\":\"\\u003cb\\u003e\"}",
        "INCR          | {\"type\":\"error\",\"value\":\"ERR wrong number of arguments for 'incr' command\"}",
        "MGET a        | {\"type\":\"array\",\"length\":1,\"items\":[{\"type\":\"null\"}]}",
        "CONFIG GET hz | {\"type\":\"map\",\"length\":1,\"items\":"
                + "[[{\"type\":\"string\",\"value\":\"hz\"},{\"type\":\"string\",\"value\":\"10\"}]]}",
    })
    void aReplyKeepsItsType(String line, String reply) {
        try (AdminHarness pages = new AdminHarness()) {
            assertThat(pages.post("{\"line\": " + Json.of(line) + "}").body())
                    .isEqualTo("{\"db\":0,\"reply\":" + reply + "}");
        }
    }

    /// Each command has a connection of its own; the caller keeps the database.
    @Test
    void theNextCommandBeginsInTheDatabaseThatSelectChose() {
        try (AdminHarness pages = new AdminHarness()) {
            assertThat(pages.type("SELECT 5").getInt("db")).isEqualTo(5);
            pages.post("{\"line\": \"SET k v\", \"db\": 5}");
            assertThat(pages.call("GET k")).isEqualTo(Reply.NULL);
            pages.call("SELECT 5");
            assertThat(pages.call("GET k")).isEqualTo(Reply.bulk("v"));
        }
    }

    @Test
    void aCommandMayWaitForAKey() {
        try (AdminHarness pages = new AdminHarness()) {
            CompletableFuture<JSONObject> popped = CompletableFuture.supplyAsync(() -> pages.type("BLPOP queue 0"));
            await(() -> pages.call("INFO clients").toString().contains("blocked_clients:1"));
            pages.call("RPUSH queue job");
            assertThat(popped.join().toString()).contains("\"queue\"", "\"job\"");
        }
    }

    @Test
    void aPauseHoldsUpTheseCommandsToo() {
        try (AdminHarness pages = new AdminHarness()) {
            pages.call("CLIENT PAUSE 100000 WRITE");
            CompletableFuture<JSONObject> written = CompletableFuture.supplyAsync(() -> pages.type("SET k v"));
            await(() -> pages.call("CLIENT LIST").toString().contains("name=admin-page"));
            assertThat(pages.call("GET k")).isEqualTo(Reply.NULL);
            pages.call("CLIENT UNPAUSE");
            assertThat(written.join().toString()).contains("OK");
            assertThat(pages.call("GET k")).isEqualTo(Reply.bulk("v"));
        }
    }

    @Test
    void clientKillEndsSuchACommand() {
        try (AdminHarness pages = new AdminHarness()) {
            CompletableFuture<JSONObject> popped = CompletableFuture.supplyAsync(() -> pages.type("BLPOP queue 0"));
            await(() -> pages.call("INFO clients").toString().contains("blocked_clients:1"));
            pages.call("CLIENT KILL TYPE normal");
            assertThat(popped.join().getString("error")).contains("disconnected");
        }
    }

    /// A reply that large would freeze the browser, so it is truncated and its length reported.
    @Test
    void aLongReplyIsCut() {
        try (AdminHarness pages = new AdminHarness("--enable-debug-command", "yes")) {
            pages.call("DEBUG POPULATE 200000");
            String answer = pages.post("{\"line\": \"KEYS *\"}").body();
            assertThat(answer).contains("\"length\":200000").hasSizeLessThan(Excerpt.LARGEST_ANSWER);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[]", "{}", "{\"line\": 1}", "{\"line\": \"\"}", "{\"line\": \"GET 'k\"}",
        "{\"line\": \"PING\"", "{\"line\": \"PING\", \"db\": \"x\"}",
        "{\"line\": \"MULTI\"}", "{\"line\": \"SUBSCRIBE x\"}", "\u0000"})
    void invalidInputIsExplained(String body) {
        try (AdminHarness pages = new AdminHarness()) {
            var answer = pages.post(body);
            assertThat(answer.statusCode()).isEqualTo(400);
            assertThat(AdminHarness.object(answer).getString("error")).isNotBlank().doesNotContain("Exception");
        }
    }
}
