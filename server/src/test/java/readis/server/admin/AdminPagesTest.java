package readis.server.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;
import static readis.server.admin.AdminHarness.escaped;
import static readis.server.admin.AdminHarness.object;
import static readis.server.admin.AdminHarness.texts;

import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.json.JSONObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import readis.build.NeedsLua;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.server.WireClient;

/// The content of the admin pages.
class AdminPagesTest {

    @Test
    void usage() {
        try (AdminHarness pages = new AdminHarness()) {
            assertThat(pages.get("/health").getString("status")).isEqualTo("ok");
            pages.call("HSET h field value");
            JSONObject keys = pages.get("/keys");
            assertThat(keys.getString("cursor")).isEqualTo("0");
            JSONObject key = keys.getJSONArray("keys").getJSONObject(0);
            assertThat(key.getString("key")).isEqualTo("h");
            assertThat(key.getString("type")).isEqualTo("hash");
            assertThat(key.getLong("ttl")).isNegative();
            assertThat(pages.get("/info").getJSONObject("Keyspace").getString("db0")).startsWith("keys=1,");
        }
    }

    @Test
    void whoeverFollowsTheCursorSeesEveryKeyOnce() {
        try (AdminHarness pages = new AdminHarness()) {
            pages.call("SET elsewhere v");
            pages.call("SELECT 3");
            for (int i = 0; i < 500; i++) {
                pages.call("SET k" + i + " v");
            }
            List<String> seen = new ArrayList<>();
            String cursor = "0";
            do {
                JSONObject page = pages.get("/keys?db=3&match=k*&count=50&cursor=" + cursor);
                page.getJSONArray("keys").forEach(key -> seen.add(((JSONObject) key).getString("key")));
                assertThat(page.getJSONArray("keys").length()).isLessThan(100);
                cursor = page.getString("cursor");
            } while (!cursor.equals("0"));
            assertThat(seen).hasSize(500).doesNotHaveDuplicates();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "SET k text                   | string | text  | text",
        "RPUSH k a b c                | list   | items | [\"a\",\"b\",\"c\"]",
        "HSET k f v                   | hash   | items | [[\"f\",\"v\"]]",
        "SADD k member                | set    | items | [\"member\"]",
        "ZADD k 1.5 member            | zset   | items | [[\"member\",\"1.5\"]]",
        "XADD k 1-1 f v               | stream | items | [[\"1-1\",[\"f\",\"v\"]]]",
    })
    void eachTypeIsShown(String command, String type, String name, String contents) {
        try (AdminHarness pages = new AdminHarness()) {
            pages.call(command);
            JSONObject key = pages.get("/key?key=k");
            assertThat(key.getString("type")).isEqualTo(type);
            assertThat(key.get(name)).hasToString(contents);
            assertThat(key.getLong("memory")).isPositive();
        }
    }

    /// Such a key must survive a round trip through JSON and a URL.
    @Test
    void aKeyOfAnyBytesCanBeAskedFor() {
        try (AdminHarness pages = new AdminHarness(); WireClient client = pages.server().connect()) {
            client.call(Request.of(List.of(Bytes.of("SET"), Bytes.ofLatin1("\u00ff\0<b>"), Bytes.of("v"))));
            String json = pages.send(pages.request("/keys")).body();
            assertThat(json).contains("\"key\":\"\\udcff\\u0000\\u003cb\\u003e\"");
            assertThat(pages.get("/key?key=%ff%00%3cb%3e").getString("text")).isEqualTo("v");
        }
    }

    @Test
    void aLongTextIsCutAndTheRestThereOnDemand() {
        try (AdminHarness pages = new AdminHarness()) {
            String text = "é".repeat(3000);
            pages.call("RPUSH l " + text);
            JSONObject cut = pages.get("/key?key=l&bytes=101").getJSONArray("items").getJSONObject(0);
            assertThat(cut.getString("text")).isEqualTo("é".repeat(50));
            assertThat(cut.getInt("length")).isEqualTo(6000);
            assertThat(texts(pages.get("/key?key=l&bytes=6000").getJSONArray("items"))).containsExactly(text);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            RPUSH k a b b b        | LMOVE k k LEFT RIGHT
            ZADD k 1 a 2 b 3 c 4 d | ZADD k 9 b
            """)
    void checksumsShowThatItemsMovedBetweenPages(String add, String move) {
        try (AdminHarness pages = new AdminHarness()) {
            pages.call(add);
            int after = pages.get("/key?key=k&count=2").getInt("after");
            assertThat(pages.get("/key?key=k&cursor=2").getInt("before")).isEqualTo(after);
            pages.call(move);
            assertThat(pages.get("/key?key=k&cursor=2").getInt("before")).isNotEqualTo(after);
        }
    }

    @Test
    void aStreamsLastPageEndsItEvenIfItIsFull() {
        try (AdminHarness pages = new AdminHarness()) {
            pages.call("XADD k 1-1 f v");
            pages.call("XADD k 1-2 f v");
            assertThat(pages.get("/key?key=k&count=1").getString("cursor")).isEqualTo("1-1");
            assertThat(pages.get("/key?key=k&count=2").getString("cursor")).isEqualTo("0");
        }
    }

    @Test
    void clientsAndSlowCommandsArePaged() {
        try (AdminHarness pages = new AdminHarness("--slowlog-log-slower-than", "0");
                WireClient second = pages.server().connect()) {
            second.call("CLIENT SETNAME second");
            JSONObject first = pages.get("/clients?count=1");
            assertThat(first.getJSONArray("clients").length()).isEqualTo(1);
            JSONObject next = pages.get("/clients?cursor=" + first.getString("cursor"));
            assertThat(next.toString()).contains("\"name\":\"second\"");

            pages.call("SET slow command");
            JSONObject slow = pages.get("/slowlog?count=1");
            assertThat(texts(slow.getJSONArray("entries").getJSONObject(0).getJSONArray("command")))
                    .containsExactly("SET", "slow", "command");
            assertThat(slow.getString("cursor")).isEqualTo("1");
            assertThat(pages.get("/slowlog").toString()).contains("\"second\"").doesNotContain("admin-page");
        }
    }

    @Test
    void hotKeysAreToldWhileTheyAreCounted() {
        try (AdminHarness pages = new AdminHarness()) {
            assertThat(pages.get("/hotkeys").toString()).contains("\"error\"", "CONFIG SET hotkeys-tracking yes");
            pages.call("CONFIG SET hotkeys-tracking yes");
            pages.call("GET hot");
            assertThat(pages.get("/hotkeys").toString()).contains("\"hot\"", "requests-per-second");
            assertThat(pages.get("/cluster").toString()).contains("cluster support disabled");
        }
    }

    @Test
    void memoryIsToldByType() {
        try (AdminHarness pages = new AdminHarness()) {
            pages.call("SET small v");
            pages.call("SET large " + "x".repeat(10_000));
            pages.call("SADD s 1");
            JSONObject memory = pages.get("/memory");
            assertThat(memory.getJSONObject("stats").getInt("keys.count")).isEqualTo(3);
            JSONObject types = memory.getJSONObject("types");
            assertThat(types.getJSONObject("string").getInt("keys")).isEqualTo(2);
            assertThat(types.getJSONObject("string").getInt("bytes")).isGreaterThan(10_000);
            assertThat(memory.getJSONArray("largest").get(0).toString()).contains("\"large\"");
        }
    }

    /// Viewing a key is not an access, and must not protect it from eviction.
    @Test
    void toLookAtAKeyIsNoUse() {
        try (AdminHarness pages = new AdminHarness()) {
            pages.call("SET k v");
            pages.server().clock().advance(Duration.ofSeconds(100));
            await(() -> !pages.call("OBJECT IDLETIME k").equals(Reply.integer(0)));
            pages.get("/key?key=k");
            assertThat(pages.call("OBJECT IDLETIME k")).isEqualTo(Reply.integer(100));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/keys?count=0", "/keys?count=x", "/keys?cursor=x", "/keys?db=99", "/key", "/key?key=missing",
        "/tags?cursor=x", "/nothing", "/..%2fpom.xml", "/slowlog?cursor=-1", "/info/x"})
    void whatCannotBeAnsweredIsExplained(String path) {
        try (AdminHarness pages = new AdminHarness()) {
            var answer = pages.send(pages.request(path));
            assertThat(answer.statusCode()).isBetween(400, 404);
            assertThat(object(answer).getString("error")).isNotBlank().doesNotContain("Exception");
        }
    }

    @Test
    void eachPageHasItsMethod() {
        try (AdminHarness pages = new AdminHarness()) {
            assertThat(pages.send(pages.request("/command")).statusCode()).isEqualTo(405);
            assertThat(pages.send(pages.request("/keys").DELETE()).statusCode()).isEqualTo(405);
            var head = pages.send(pages.request("/health").method("HEAD", HttpRequest.BodyPublishers.noBody()));
            assertThat(head.statusCode()).isEqualTo(200);
            assertThat(head.body()).isEmpty();
        }
    }

    @Test
    @NeedsLua
    void healthTellsThatAScriptHoldsUpTheServer() {
        try (AdminHarness pages = new AdminHarness("--busy-reply-threshold", "1");
                WireClient script = pages.server().connect()) {
            script.send(Request.of("EVAL", "while true do end", "0"));
            await(() -> pages.send(pages.request("/health?x=" + escaped("é"))).statusCode() == 503);
            String killed = pages.post("{\"line\": \"SCRIPT KILL\", \"db\": 3}").body();
            pages.call("SCRIPT KILL");
            assertThat(killed).isEqualTo("{\"db\":3,\"reply\":{\"type\":\"status\",\"value\":\"OK\"}}");
            assertThat(pages.get("/health").getString("status")).isEqualTo("ok");
        }
    }
}
