package readis.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.lifecycle.AfterContainer;
import org.json.JSONArray;
import org.json.JSONObject;
import readis.laws.Law;
import readis.protocol.Reply;

/// Law SRV-21: the admin pages against a model of keys, tags, permissions and counters.
class BrowsingMachineProperties {

    private static final int DATABASES = 20;
    private static final int HOME = 17;
    private static final AdminHarness PAGES = new AdminHarness("--databases", String.valueOf(DATABASES),
            "--admin-user", "viewer", "--hotkeys-tracking", "yes");

    enum Action { TYPE_SETTAG, DELETE, READ, OPEN_KEY, LIST_KEYS, LIST_TAGS, OPEN_OVERVIEW }

    record Step(Action action, String key) {
    }

    /// The user of the pages, who may access the keys that begin with `prefix`.
    record Viewer(String prefix, String denied, boolean hasNamespace) {
    }

    private final Set<String> keys = new TreeSet<>();
    private int hits;
    private int misses;
    private int promptDatabase;

    @AfterContainer
    static void end() {
        PAGES.close();
    }

    @Property(tries = 40)
    @Law("SRV-21")
    void pagesShowWhatTheUserMayReadAndLeaveNoTrace(@ForAll("viewers") Viewer viewer, @ForAll("steps") List<Step> steps) {
        begin(viewer);
        assertThat(PAGES.get("/databases").getInt("count")).as("the number of databases")
                .isEqualTo(viewer.hasNamespace() ? 1 : DATABASES);
        for (Step step : steps) {
            run(viewer, step);
            assertThat(Excerpt.bytes(PAGES.call("INFO stats")).toString().lines())
                    .contains("keyspace_hits:" + hits, "keyspace_misses:" + misses);
            assertThat(KeyPages.items(PAGES.call("ACL LOG"))).isEmpty();
            assertThat(PAGES.call("HOTKEYS").toString()).doesNotContain("only-viewed");
        }
    }

    private void begin(Viewer viewer) {
        PAGES.call("NSCREATE shop DB " + HOME);
        Stream.of("FLUSHALL", "SELECT " + (viewer.hasNamespace() ? HOME : 0), "SETTAG b1 v b",
                "ACL SETUSER viewer reset on nopass +@all ~%s* -%s%s".formatted(viewer.prefix(), viewer.denied(),
                        viewer.hasNamespace() ? " namespace=shop" : ""), "ACL LOG RESET", "CONFIG RESETSTAT")
                .forEach(line -> assertThat(PAGES.call(line)).isEqualTo(Reply.OK));
        keys.clear();
        keys.add("b1");
        hits = 0;
        misses = 0;
        promptDatabase = 0;
    }

    private void run(Viewer viewer, Step step) {
        String key = step.key();
        boolean isAllowed = key.startsWith(viewer.prefix());
        List<String> visible = keys.stream().filter(name -> name.startsWith(viewer.prefix())).toList();
        switch (step.action()) {
            case TYPE_SETTAG -> write(isAllowed ? key : "a1");
            case DELETE -> assertThat(PAGES.call("DEL " + key)).as("the reply to DEL %s", key)
                    .isEqualTo(Reply.integer(keys.remove(key) ? 1 : 0));
            case READ -> {
                PAGES.call("GET " + key);
                hits += keys.contains(key) ? 1 : 0;
                misses += keys.contains(key) ? 0 : 1;
            }
            case OPEN_KEY -> {
                assertThat(status("/key?key=" + key)).as("the HTTP status of the page of %s", key)
                        .isEqualTo(!isAllowed ? 403 : keys.contains(key) ? 200 : 404);
                assertThat(status("/key?key=a-only-viewed")).as("the HTTP status for a missing key").isEqualTo(404);
            }
            case LIST_KEYS -> assertThat(items("/keys", "keys").map(item -> item.getString("key")))
                    .containsExactlyInAnyOrderElementsOf(visible);
            case LIST_TAGS -> assertThat(items("/tags", "tags")
                    .collect(Collectors.toMap(item -> item.getString("tag"), item -> item.getLong("keys"))))
                    .isEqualTo(visible.stream().collect(Collectors.groupingBy(this::tag, Collectors.counting())));
            case OPEN_OVERVIEW -> checkOverview(viewer, visible);
        }
    }

    private String tag(String key) {
        return key.substring(0, 1);
    }

    /// As the console does, sends back the database that the previous response named.
    private void write(String key) {
        JSONObject answer = AdminHarness.object(PAGES.post(
                Json.of(Map.of("line", "SETTAG " + key + " v " + tag(key), "db", promptDatabase))));
        assertThat(answer.getJSONObject("reply").getString("value")).isEqualTo("OK");
        promptDatabase = answer.getInt("db");
        keys.add(key);
    }

    private void checkOverview(Viewer viewer, List<String> visible) {
        assertThat(items("/memory", "largest")).hasSameSizeAs(visible);
        assertThat(status("/slowlog")).as("the HTTP status of /slowlog")
                .isEqualTo(viewer.hasNamespace() || viewer.denied().equals("slowlog") ? 403 : 200);
        if (!viewer.hasNamespace()) {
            Map<String, String> metrics = MetricsTest.metrics(PAGES);
            assertThat(metrics).containsEntry("keyspace_hits_total", hits + ".0").containsEntry("loading_dump_file", "0.0");
            assertThat(metrics.get("db_keys{db=\"db19\"}")).as("the metric of the keys in db19")
                    .isEqualTo(viewer.denied().equals("config") ? null : "0.0");
            assertThat(metrics.getOrDefault("commands_latencies_usec_count{cmd=\"get\"}", "0")).as("the count of GETs")
                    .isEqualTo(String.valueOf(hits + misses));
        }
    }

    private static int status(String path) {
        return PAGES.send(PAGES.request(path)).statusCode();
    }

    private static Stream<JSONObject> items(String path, String field) {
        JSONArray items = PAGES.get(path).getJSONArray(field);
        return IntStream.range(0, items.length()).mapToObj(items::getJSONObject);
    }

    @Provide
    static Arbitrary<Viewer> viewers() {
        return Combinators.combine(Arbitraries.of("", "a"), Arbitraries.of("slowlog", "memory|stats", "config", "object"),
                Arbitraries.of(false, true)).as(Viewer::new);
    }

    @Provide
    static Arbitrary<List<Step>> steps() {
        return Combinators.combine(Arbitraries.of(Action.class), Arbitraries.of("a1", "a2", "b1")).as(Step::new)
                .list().ofMinSize(4).ofMaxSize(12);
    }
}
