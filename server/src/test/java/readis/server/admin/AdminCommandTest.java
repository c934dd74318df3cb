package readis.server.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.json.JSONObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.server.WireClient;

/// Commands that are typed into the console page.
class AdminCommandTest {

    private static final String BLOCKING_READ = "XREAD BLOCK 0 STREAMS events $";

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
    void aReadMayWaitForAKey() {
        try (AdminHarness pages = new AdminHarness()) {
            CompletableFuture<JSONObject> read = CompletableFuture.supplyAsync(() -> pages.type(BLOCKING_READ));
            await(() -> pages.call("INFO clients").toString().contains("blocked_clients:1"));
            pages.call("XADD events * kind login");
            assertThat(read.join().toString()).contains("\"events\"", "\"login\"");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"BLPOP jobs 0", "brpop jobs 1", "BLMOVE jobs done LEFT LEFT 0", "BRPOPLPUSH jobs done 0",
        "BLMPOP 0 1 jobs LEFT", "BZPOPMAX ranks 0", "BZMPOP 0 1 ranks MIN", "XREADGROUP GROUP g c block 0 STREAMS s >",
        "XREADGROUP BLOCK 0 GROUP g c STREAMS s >", "TAKE jobs 0"})
    void aBlockingPopIsRefused(String line) {
        try (AdminHarness pages = new AdminHarness("--rename-command", "BZPOPMIN", "TAKE")) {
            pages.call("RPUSH jobs first");
            assertThat(pages.type(line).getString("error")).contains("could take an element after this page has closed");
            assertThat(pages.call("LLEN jobs")).isEqualTo(Reply.integer(1));
        }
    }

    @Test
    void aGroupIsReadWithoutBlocking() {
        try (AdminHarness pages = new AdminHarness()) {
            pages.call("XADD block 1-0 kind login");
            pages.call("XGROUP CREATE block block 0");
            assertThat(pages.type("XREADGROUP GROUP block c STREAMS block >").toString()).contains("login");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"CLIENT SETNAME a", "client tracking on", "CLIENT REPLY OFF", "CLIENT NO-TOUCH ON", "WAIT 1 0",
        "READONLY", "SCRIPT DEBUG YES", "XRAY ASKING"})
    void aCommandThatNeedsItsConnectionIsRefused(String line) {
        try (AdminHarness pages = new AdminHarness()) {
            assertThat(pages.type(line).getString("error")).contains("needs a persistent connection");
        }
    }

    /// Takes the 10 seconds of the time limit. SHUTDOWN pauses writes, and waits for a replica that acknowledges nothing.
    @Test
    @Tag("ci")
    void aTimeoutSaysWhatBecameOfTheCommand() {
        try (AdminHarness pages = new AdminHarness("--repl-diskless-sync-delay", "0");
                WireClient replica = pages.server().connect();
                ExecutorService typists = Executors.newVirtualThreadPerTaskExecutor()) {
            replica.send(Request.of("PSYNC", "?", "-1"));
            await(() -> pages.call("INFO replication").toString().contains("connected_slaves:1"));
            pages.call("SET k v");
            CompletableFuture<JSONObject> blocked = CompletableFuture.supplyAsync(() -> pages.type(BLOCKING_READ), typists);
            CompletableFuture<JSONObject> started = CompletableFuture.supplyAsync(() -> pages.type("SHUTDOWN"), typists);
            await(() -> pages.call("INFO clients").toString().contains("blocked_clients:2"));
            assertThat(pages.type("INCR n").getString("error")).contains("has no effect");
            assertThat(blocked.join().getString("error")).startsWith("The console ended the wait after 10 seconds");
            assertThat(started.join().getString("error")).contains("may still take effect");
            assertThat(pages.call("SHUTDOWN ABORT")).isEqualTo(Reply.OK);
            assertThat(pages.type("GET n").get("reply").toString()).isEqualTo("{\"type\":\"null\"}");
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
            CompletableFuture<JSONObject> read = CompletableFuture.supplyAsync(() -> pages.type(BLOCKING_READ));
            await(() -> pages.call("INFO clients").toString().contains("blocked_clients:1"));
            pages.call("CLIENT KILL TYPE normal");
            assertThat(read.join().getString("error")).contains("disconnected");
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
