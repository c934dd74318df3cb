package readis.server.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;
import static readis.build.Await.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.json.JSONArray;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.server.TestServer;

/// The parameters and the fields of each admin page.
class PageFieldsTest {

    private final AdminHarness pages = new AdminHarness("--enable-debug-command", "yes", "--enable-module-command", "yes");

    @AfterEach
    void stop() {
        pages.close();
    }

    @Test
    void keysAreFilteredByPatternAndType() {
        run("SET a1 v PX 5000", "RPUSH a2 v", "SET b1 v");

        assertThat(column("/keys?match=a*", "keys", "key")).containsExactlyInAnyOrder("a1", "a2");
        assertThat(column("/keys?type=string", "keys", "key")).containsExactlyInAnyOrder("a1", "b1");
        for (String field : List.of("ttl", "memory")) {
            Reply expected = pages.call(field.equals("ttl") ? "PTTL a1" : "MEMORY USAGE a1");
            assertThat(column("/keys?match=a1", "keys", field)).containsExactly(ReplyText.of(expected));
            assertThat(pages.get("/key?key=a1").get(field)).hasToString(ReplyText.of(expected));
        }
    }

    @Test
    void aKeyHasItsEncodingAndLengthInTheChosenDatabase() {
        run("SELECT 1", "SET string abc", "RPUSH list a b c", "SADD set 1 2 3", "HSET hash a 1 b 2 c 3",
                "ZADD zset 1 a 2 b 3 c", "XADD stream 1 f v", "XADD stream 2 f v", "XADD stream 3 f v");

        for (String key : List.of("string", "list", "set", "hash", "zset", "stream")) {
            JSONObject page = pages.get("/key?db=1&count=1&key=" + key);
            assertThat(page.getInt("length")).as(key).isEqualTo(3);
            assertThat(page.getString("encoding")).isEqualTo(ReplyText.of(pages.call("OBJECT ENCODING " + key)));
        }
        assertThat(pages.get("/key?db=1&count=2&key=list").getJSONArray("items")).containsExactly("a", "b");
        assertThat(pages.get("/key?db=1&count=2&key=zset").getJSONArray("items")).hasSize(2);
        assertThat(column("/memory?db=1", "largest", "key")).hasSize(6);
    }

    @Test
    void tagsAndTheirKeysAreFilteredWhileTheModuleIsLoaded() {
        run("SELECT 1", "SETTAG a v red", "SETTAG b v red", "SETTAG c v blue");
        assertThat(column("/tags?db=1&match=r*", "tags", "tag")).containsExactly("red");
        assertThat(column("/tags?db=1&tag=red&match=b", "keys", "key")).containsExactly("b");

        run("FLUSHALL", "MODULE UNLOAD tagging");
        assertThat(pages.send(pages.request("/tags")).body()).contains("The tagging module is not loaded.");
    }

    @Test
    void memoryIsSummedByTypeAndListsTheTenLargestKeys() {
        long bytes = 0;
        for (int size = 10; size <= 20; size++) {
            run("SET k" + size + " " + "x".repeat(100 * size));
            bytes += KeyPages.number(pages.call("MEMORY USAGE k" + size));
        }

        assertThat(pages.get("/memory").query("/types/string/bytes")).hasToString(String.valueOf(bytes));
        assertThat(column("/memory", "largest", "key")).hasSize(10).startsWith("k20").endsWith("k11");
        assertThat(pages.get("/memory?cursor=1").keySet()).doesNotContain("stats");
    }

    @Test
    void theClientsEndWithTheCursorZeroAndNoRequestLeavesOneBehind() {
        assertThat(column("/clients?count=1", "clients", "id")).containsExactly("1");
        assertThat(pages.get("/clients?count=1").getString("cursor")).isEqualTo("1");
        assertThat(column("/clients?cursor=1", "clients", "id")).doesNotContain("1");
        assertThat(pages.get("/clients").getString("cursor")).isEqualTo("0");

        await(Duration.ofSeconds(20), () -> "the pages' clients are gone",
                () -> !ReplyText.of(pages.call("CLIENT LIST")).contains("admin-page"));
    }

    @Test
    void theSlowLogIsPagedAndAgreesWithTheMetrics() {
        run("CLIENT SETNAME ann", "CONFIG SET slowlog-log-slower-than 0", "ECHO one", "ECHO two");
        JSONObject newest = pages.get("/slowlog").getJSONArray("entries").getJSONObject(0);

        assertThat(column("/slowlog?count=2", "entries", "id")).containsExactly("2", "1");
        assertThat(column("/slowlog?count=2&cursor=2", "entries", "id")).containsExactly("0");
        assertThat(pages.get("/slowlog?count=2&cursor=2").getString("cursor")).isEqualTo("0");
        assertThat(MetricsTest.metrics(pages)).contains(entry("slowlog_length", "3.0"), entry("slowlog_last_id", "2.0"),
                entry("last_slow_execution_duration_seconds", String.valueOf(newest.getLong("micros") / 1e6)));
        assertThat(ReplyText.of(pages.call("SLOWLOG GET 1"))).isEqualTo("[[2 %s %s [ECHO two] %s %s]]",
                newest.get("time"), newest.get("micros"), newest.get("client"), newest.get("name"));
    }

    @Test
    void theMetricsIncludeSettingsAndLatencySpikes() {
        run("CONFIG SET maxclients 77 maxmemory 1gb latency-monitor-threshold 1", "DEBUG SLEEP 0.002");

        Map<String, String> metrics = MetricsTest.metrics(pages);

        assertThat(metrics).contains(entry("config_maxclients", "77.0"), entry("slowlog_last_id", "0.0"))
                .containsKeys("config_maxmemory", "config_repl_backlog_size");
        assertThat(Double.parseDouble(metrics.get("latency_spike_duration_seconds{event_name=\"command\"}")))
                .isBetween(0.001, 60.0);
    }

    @Test
    void infoSelectsASectionAndCountsOnlyThePagesOwnCommands() {
        pages.type("PING");
        pages.get("/health");

        JSONObject info = pages.get("/info?section=clients");

        assertThat(info.keySet()).containsExactlyInAnyOrder("Clients", "Admin");
        assertThat(info.query("/Admin/admin_commands_processed")).isEqualTo("2");
    }

    @Test
    void hotKeysAreLimitedByTheCount() {
        run("CONFIG SET hotkeys-tracking yes", "GET hotter", "GET hotter", "GET colder");

        assertThat(pages.get("/hotkeys?count=1").toString()).contains("hotter").doesNotContain("colder");
    }

    @Test
    void aTypedCommandDoesNotRunInAnotherDatabaseAndCountsAsAnAccess() {
        assertThat(pages.post("{\"line\": \"SET k v\", \"db\": 99}").body()).contains("DB index is out of range");
        pages.type("GET k");

        assertThat(ReplyText.of(pages.call("INFO stats"))).contains("keyspace_misses:1\r\n");
    }

    @Test
    void aBodyMayHave64Kilobytes() {
        String command = "{\"line\": \"PING\"}";
        String largest = command + " ".repeat(64 * 1024 - command.length());

        assertThat(pages.post(largest).statusCode()).isEqualTo(200);
        assertThat(pages.post(largest + " ").statusCode()).isEqualTo(413);
    }

    @Test
    void aResponseNamesItsTypeAndTheRunAndIsNotCached() {
        assertThat(pages.send(pages.request("/health")).headers().map()).containsKey("readis-run")
                .containsEntry("content-type", List.of("application/json; charset=utf-8"))
                .containsEntry("cache-control", List.of("no-store")).containsEntry("x-frame-options", List.of("DENY"));
    }

    @Test
    void thePortIsTakenUntilTheServerStops() throws IOException {
        assertThatThrownBy(() -> TestServer.start("--admin-port", String.valueOf(pages.port())).close())
                .hasMessageContaining("Failed listening on admin-port " + pages.port());

        AdminHarness other = new AdminHarness();
        other.close();
        new ServerSocket(other.port(), 1, InetAddress.getLoopbackAddress()).close();
    }

    /// One scan returns the whole listpack, and each field fills more than half of a page.
    @Test
    void aCursorPointsIntoAScansResultUntilThatChanges() {
        run("CONFIG SET hash-max-listpack-value 1000000");
        List.of("a", "b").forEach(field -> pages.call(Request.of("HSET", "k", field, "<".repeat(360_000))));
        String address = "/key?key=k&bytes=400000&cursor=";

        String cursor = pages.get(address).getString("cursor");
        JSONObject second = pages.get(address + cursor);
        assertThat(List.of(second.query("/items/0/0"), second.get("cursor"))).containsExactly("b", "0");

        run("HDEL k a", "HSET k b short");
        assertThat(pages.get(address + cursor).query("/items/0/0")).isEqualTo("b");
    }

    private void run(String... lines) {
        for (String line : lines) {
            assertThat(pages.call(line)).as(line).isNotInstanceOf(Reply.Error.class);
        }
    }

    /// One field of each row in a list of the page.
    private List<String> column(String path, String list, String field) {
        JSONArray rows = pages.get(path).getJSONArray(list);
        return IntStream.range(0, rows.length()).mapToObj(row -> rows.getJSONObject(row).get(field).toString()).toList();
    }
}
