package readis.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import org.json.JSONObject;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.protocol.SurrogateEscape;

/// Law SRV-22: neither large data nor stalled connections overwhelm the admin pages.
@Tag("ci")
@Tag("slow")
class AdminLimitsProperties {

    private static final int FOUR_MB = 4 << 20;

    /// Writes three long strings, in place of `#`, and reads them at `path`.
    ///
    /// @param field the list that must have three items over all pages
    record View(String command, String path, String field) {
    }

    @Property(tries = 12)
    @Law("SRV-22")
    void responsesAreBoundedAndLoseNoItem(@ForAll("views") View view, @ForAll("letters") String letter) {
        try (AdminHarness pages = new AdminHarness()) {
            for (int i = 0; i < 3; i++) {
                String text = i + letter.repeat(400_000);
                pages.call(Request.of(Stream.of(view.command().split(" ", -1))
                        .map(word -> SurrogateEscape.encode(word.replace("#", text))).toList()));
            }
            assertThat(readAll(pages, view.path()).stream().mapToInt(page -> page.getJSONArray(view.field()).length()).sum())
                    .isEqualTo(3);
        }
    }

    @Property
    @Law("SRV-22")
    void aLargeStringArrivesWholeInBoundedPages(@ForAll("letters") String letter) {
        try (AdminHarness pages = new AdminHarness()) {
            String text = letter.repeat(750_000);
            pages.call(Request.of(List.of(Bytes.of("SET"), Bytes.of("k"), SurrogateEscape.encode(text))));
            String read = readAll(pages, "/key").stream().map(page -> page.getString("text")).collect(Collectors.joining());
            assertThat(read.equals(text)).as("the pages add up to the value").isTrue();
        }
    }

    /// The limits on listpacks make one scan return the whole value.
    @Property
    @Law("SRV-14")
    void anItemThatFitsAPageArrivesWhole(@ForAll("additions") String command, @ForAll boolean isListpack) {
        String limit = isListpack ? "1000000" : "64";
        try (AdminHarness pages = new AdminHarness("--hash-max-listpack-value", limit, "--set-max-listpack-value", limit)) {
            List<String> texts = IntStream.range(10, 40).mapToObj(i -> i + "<".repeat(50_000)).toList();
            texts.forEach(text -> pages.call(command.replace("#", text)));
            List<Object> items = readAll(pages, "/key").stream()
                    .flatMap(page -> page.getJSONArray("items").toList().stream()).toList();
            assertThat(items.size()).isEqualTo(texts.size());
            String all = items.toString();
            assertThat(texts.stream().filter(all::contains).count()).as("the whole items").isEqualTo(texts.size());
        }
    }

    /// As with HSCAN, a field that is there all the time is returned. Here each one fills a page.
    @Example
    void aDeletionBetweenPagesHidesNoOtherField() {
        try (AdminHarness pages = new AdminHarness("--hash-max-listpack-value", "1000000")) {
            Stream.of("a", "b", "c").forEach(field -> pages.call("HSET k " + field + " " + "<".repeat(400_000)));
            String address = "/key?key=k&bytes=4000000&cursor=";
            String cursor = pages.get(address).getString("cursor");
            pages.call("HDEL k a");
            assertThat(pages.get(address + cursor).query("/items/0/0")).isEqualTo("b");
        }
    }

    private static List<JSONObject> readAll(AdminHarness pages, String path) {
        List<JSONObject> all = new ArrayList<>();
        String cursor = "";
        while (!cursor.equals("0")) {
            String body = pages.send(pages.request(path + "?key=k&bytes=4000000&cursor=" + cursor)).body();
            assertThat(Bytes.of(body).length()).isLessThanOrEqualTo(FOUR_MB);
            all.add(new JSONObject(body));
            cursor = all.getLast().getString("cursor");
        }
        return all;
    }

    @Property
    @Law("SRV-22")
    void stalledConnectionsDoNotBlockTheHealthCheck(@ForAll("beginnings") String sent) throws IOException {
        List<Socket> stalled = new ArrayList<>();
        try (AdminHarness pages = new AdminHarness()) {
            for (int i = 0; i < 240; i++) {
                stalled.add(new Socket(InetAddress.getLoopbackAddress(), pages.port()));
                stalled.getLast().getOutputStream().write(Bytes.of(sent).toArray());
            }
            assertThat(pages.get("/health").getString("status")).isEqualTo("ok");
        } finally {
            for (Socket socket : stalled) {
                socket.close();
            }
        }
    }

    @Provide
    static Arbitrary<String> beginnings() {
        return Arbitraries.of("", "GET /hea", "GET /icon.svg HTTP/1.1\r\n\r\n",
                "POST /command HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: 9\r\n\r\n");
    }

    @Provide
    static Arbitrary<String> letters() {
        return Arbitraries.of("\0", "€<", "😀", "\udcff");
    }

    @Provide
    static Arbitrary<String> additions() {
        return Arbitraries.of("RPUSH k #", "SADD k #", "HSET k # v", "ZADD k 1 #", "XADD k * f # g v");
    }

    @Provide
    static Arbitrary<View> views() {
        Stream<View> values = Stream.of("RPUSH k #", "SADD k #", "HSET k # #", "ZADD k 1 #", "XADD k * f #")
                .map(command -> new View(command, "/key", "items"));
        return Arbitraries.of(Stream.concat(values,
                Stream.of(new View("SET # v", "/keys", "keys"), new View("SET # v", "/memory", "largest"))).toList());
    }
}
