package readis.server.debug;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import readis.protocol.Reply;
import readis.server.TestServer;
import readis.server.WireClient;

class XrayTest {

    private final TestServer server = TestServer.start("--enable-xray-command", "local");
    private final List<String> effects = new ArrayList<>();
    private final WireClient client = connect();

    private WireClient connect() {
        server.server().keyspace().effects()
                .listen(group -> group.forEach(effect -> effects.add(effect.request().toString())));
        WireClient connection = server.connect();
        connection.call("HELLO 3");
        return connection;
    }

    @AfterEach
    void end() {
        client.close();
        server.close();
    }

    @Test
    void usage() {
        client.call("SET greeting hello");
        Reply.Map picture = xray("GET greeting");
        assertThat(part(picture, "reply")).isEqualTo(Reply.bulk("hello"));
        assertThat(part(picture, "bytes-read")).isEqualTo(Reply.integer("*2\r\n$3\r\nGET\r\n$8\r\ngreeting\r\n".length()));
        assertThat(part(picture, "bytes-written")).isEqualTo(Reply.integer("$5\r\nhello\r\n".length()));
        assertThat(steps(picture, "lookups", "table", "key", "found")).containsExactly("keys greeting 1");
        assertThat(steps(picture, "values", "type", "encoding")).containsExactly("string embstr");
        assertThat(steps(picture, "gates", "gate", "passes"))
                .startsWith("words 1", "debug 1", "password 1").endsWith("queue 1");
    }

    @Test
    void aWriteReallyHappensAndIsReplayedAsItself() {
        Reply.Map picture = xray("SET k v EX 100");
        assertThat(steps(picture, "events", "event", "key")).contains("set k", "expire k");
        assertThat(client.call("GET k")).isEqualTo(Reply.bulk("v"));
        client.call("PING");
        assertThat(effects).singleElement().asString().startsWith("SET k v PXAT ");
        assertThat(part(picture, "effects").toString()).contains("PXAT");
    }

    @Test
    void theGateThatStopsACommandIsTheLast() {
        Reply.Map picture = xray("GET");
        assertThat(steps(picture, "gates", "gate", "passes")).containsExactly("words 0");
        assertThat(part(picture, "reply")).isEqualTo(Reply.error("ERR wrong number of arguments for 'get' command"));
    }

    @Test
    void nobodyWaitsInFrontOfIt() {
        assertThat(part(xray("BLPOP jobs 0"), "reply")).isEqualTo(Reply.NULL);
    }

    @Test
    void bothCommandsNeedThePermission() {
        client.call("ACL SETUSER ann on nopass +xray +get ~public");
        client.call("ACL SETUSER bob on nopass +get ~*");
        client.call("AUTH ann any");
        assertThat(part(xray("GET public"), "reply")).isEqualTo(Reply.NULL);
        assertThat(part(xray("GET secret"), "reply").toString()).contains("NOPERM");
        assertThat(part(xray("SET public 1"), "reply").toString()).contains("NOPERM");
        client.call("AUTH bob any");
        assertThat(client.call("XRAY GET public").toString()).contains("NOPERM", "'xray'");
    }

    @Test
    void whatCannotBeShownIsRefused() {
        for (String line : List.of("SUBSCRIBE news", "MULTI", "XRAY GET k", "CONFIG GET port", "EVAL script 0")) {
            assertThat(client.call("XRAY " + line).toString()).contains("ERR XRAY cannot trace");
        }
        client.call("MULTI");
        assertThat(client.call("XRAY GET k")).isEqualTo(Reply.error("ERR Command not allowed inside a transaction"));
    }

    /// The whole XRAY request is postponed, and traced when it runs.
    @Test
    void aPausedWriteWaits() {
        try (WireClient other = server.connect()) {
            other.call("CLIENT PAUSE 1000000 WRITE");
            client.send("XRAY SET k v\r\n");
            await(() -> other.call("INFO clients").toString().contains("blocked_clients:1"));
            other.call("CLIENT UNPAUSE");
            assertThat(part((Reply.Map) client.reply(), "reply")).isEqualTo(Reply.OK);
        }
    }

    @Test
    void withoutTheSettingItIsOff() {
        try (TestServer closed = TestServer.start(); WireClient remote = closed.connect()) {
            assertThat(remote.call("XRAY GET k").toString()).contains("ERR XRAY command not allowed");
        }
    }

    private Reply.Map xray(String line) {
        return (Reply.Map) client.call("XRAY " + line);
    }

    private static Reply part(Reply.Map map, String name) {
        return map.entries().stream().filter(entry -> entry.key().equals(Reply.bulk(name))).findFirst().orElseThrow()
                .value();
    }

    private static List<String> steps(Reply.Map picture, String name, String... parts) {
        return ((Reply.Array) part(picture, name)).items().stream().map(step -> List.of(parts).stream()
                .map(part -> switch (part((Reply.Map) step, part)) {
                    case Reply.Int(long number) -> String.valueOf(number);
                    case Reply.Bulk(var text) -> text.toString();
                    case Reply other -> throw new IllegalArgumentException(other.toString());
                }).collect(Collectors.joining(" "))).toList();
    }
}
