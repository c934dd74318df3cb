package readis.server.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.build.NeedsLua;
import readis.persistence.BreakingDisk;
import readis.persistence.LosingDisk;
import readis.protocol.Bytes;
import readis.protocol.InlineWords;
import readis.protocol.Request;
import readis.server.CpuTimes;
import readis.server.TestServer;
import readis.server.WireClient;
import readis.server.nodes.FreePorts;

/// `/metrics`: series change in their scenarios, and the dashboard shows only series that exist.
class MetricsTest {

    private static final Pattern LINE = Pattern.compile("(?m)^redis_(\\w+)(\\{.*})? (\\S+)$");
    private static final Pattern SERIES = Pattern.compile("\\bredis_(\\w+)");
    private static final Pattern PASSING = Pattern.compile("-- (\\d+) s pass --");
    private static final Duration MOMENT = Duration.ofMillis(200);
    private static final String LARGE = "x".repeat(1 << 20);
    /// What redis_exporter 1.45 exports for a master with an AOF, except the series that docs/manual/admin.md lists as
    /// omitted.
    private static final Path EXPORTER_SERIES = Path.of("src/test/resources/exporter-series.txt");

    @TempDir
    private Path folder;

    private final BreakingDisk disk = new BreakingDisk(new LosingDisk(), -1);
    private final Map<String, WireClient> others = new HashMap<>();
    private final List<TestServer> replicas = new ArrayList<>();

    @Test
    void usage() {
        try (AdminHarness pages = new AdminHarness()) {
            pages.call("SET k v");
            var answer = pages.send(pages.request("/metrics"));
            assertThat(answer.headers().firstValue("content-type").orElseThrow()).startsWith("text/plain; version=0.0.4");
            assertThat(answer.body()).contains("# TYPE redis_commands_total counter\n",
                    "redis_commands_total{cmd=\"set\"} 1.0\n", "redis_db_keys{db=\"db0\"} 1.0\n", "redis_up 1.0\n");
        }
    }

    @Test
    @Tag("ci")
    @NeedsLua
    void seriesChangeInTheirScenarios() throws IOException {
        try (AdminHarness pages = new AdminHarness(disk, "--dir", LosingDisk.root().toString(),
                "--enable-debug-command", "yes", "--repl-diskless-sync-delay", "0")) {
            for (MetricsScenario scenario : MetricsScenario.ALL) {
                Map<String, String> before = metrics(pages);
                scenario.actions().forEach(line -> perform(pages, line));
                awaitMoves(scenario, before, () -> metricsLater(pages));
            }
            assertThat(names(metrics(pages))).containsAll(CpuTimes.omitIfMissing(Files.readAllLines(EXPORTER_SERIES)));
        } finally {
            others.values().forEach(WireClient::close);
            replicas.forEach(TestServer::close);
        }
    }

    @Test
    void aClusterNodeReportsItsSlots() {
        try (AdminHarness pages = new AdminHarness("--dir", folder.toString(), "--cluster-enabled", "yes",
                "--cluster-port", String.valueOf(FreePorts.next()))) {
            pages.call("CLUSTER ADDSLOTS 1 2 3");
            assertThat(metrics(pages)).containsEntry("cluster_slots_ok", "3.0").containsEntry("cluster_state", "0.0");
            assertThat(pages.get("/databases").getInt("count")).isOne();
        }
    }

    /// Replica-only series change too: during a full sync, when the link is up, on a write, and while idle.
    @Test
    @Tag("ci")
    void aReplicaTellsOfItsMaster() {
        try (TestServer master = TestServer.start("--repl-diskless-sync-delay", "0", "--rdb-key-save-delay", "100000");
                AdminHarness replica = new AdminHarness("--dir", folder.toString());
                WireClient writer = master.connect()) {
            IntStream.range(0, 20).forEach(key -> writer.call("SET key:" + key + " value"));
            assertThat(metrics(replica)).containsEntry("net_repl_input_bytes_total", "0.0");
            replica.call("REPLICAOF 127.0.0.1 " + master.port());
            String labels = "{master_host=\"127.0.0.1\",master_port=\"" + master.port() + "\"}";
            awaitMove(replica, "master_sync_in_progress" + labels, "0.0", () -> replica.server().clock().advance(MOMENT));
            awaitMove(replica, "master_link_up" + labels, "0.0", () -> replica.server().clock().advance(MOMENT));
            awaitMove(replica, "slave_repl_offset" + labels, metrics(replica).get("slave_repl_offset" + labels),
                    () -> writer.call("SET k v"));
            awaitMove(replica, "master_last_io_seconds_ago" + labels, "0.0",
                    () -> replica.server().clock().advance(Duration.ofSeconds(1)));
            assertThat(metrics(replica).get("net_repl_input_bytes_total")).isNotEqualTo("0.0");
            replica.call("CONFIG SET replica-read-only no");
            assertThat(metrics(replica)).containsKey("slave_info" + labels.replace("}", ",read_only=\"0\"}"));
        }
    }

    private static void awaitMove(AdminHarness replica, String series, String before, Runnable action) {
        awaitMoves(new MetricsScenario(List.of(), List.of(series)), Map.of(series, before), () -> {
            action.run();
            return metrics(replica);
        });
    }

    @Test
    void theDashboardShowsSeriesThatExist() throws IOException {
        String dashboard = Files.readString(Path.of("../docs/grafana-dashboard.json"));
        Set<String> shown = SERIES.matcher(dashboard).results().map(found -> found.group(1)).collect(Collectors.toSet());
        Set<String> known = MetricsScenario.ALL.stream().flatMap(scenario -> scenario.moves().stream())
                .map(MetricsTest::name).collect(Collectors.toSet());
        assertThat(shown).hasSizeGreaterThan(20);
        known.add("up");
        assertThat(known).containsAll(shown);
    }

    private static String name(String series) {
        return series.replaceFirst("\\{.*", "");
    }

    private static Set<String> names(Map<String, String> metrics) {
        return metrics.keySet().stream().map(MetricsTest::name).collect(Collectors.toSet());
    }

    /// A replica delays its reconnect, so its clock must advance.
    private Map<String, String> metricsLater(AdminHarness pages) {
        replicas.forEach(replica -> replica.clock().advance(MOMENT));
        return metrics(pages);
    }

    static Map<String, String> metrics(AdminHarness pages) {
        Map<String, String> metrics = new HashMap<>();
        LINE.matcher(pages.send(pages.request("/metrics")).body()).results().forEach(line ->
                metrics.put(line.group(1) + (line.group(2) == null ? "" : line.group(2)), line.group(3)));
        return metrics;
    }

    /// A series that appears or disappears counts as changed, as when its labels carry the information.
    private static void awaitMoves(MetricsScenario scenario, Map<String, String> before,
            Supplier<Map<String, String>> look) {
        Set<String> missing = new HashSet<>(CpuTimes.omitIfMissing(scenario.moves()));
        await(() -> missing + " move after " + scenario.actions(), () -> {
            Map<String, String> now = look.get();
            missing.removeIf(series -> !of(series, now).equals(of(series, before)));
            return missing.isEmpty();
        });
    }

    private static Map<String, String> of(String series, Map<String, String> metrics) {
        return metrics.entrySet().stream().filter(entry -> series.contains("{") ? entry.getKey().equals(series)
                : name(entry.getKey()).equals(series)).collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private void perform(AdminHarness pages, String line) {
        if (line.matches("\\d> .*")) {
            others.computeIfAbsent(line.substring(0, 1), _ -> pages.server().connect()).send(request(line.substring(3)));
        } else if (line.startsWith("--")) {
            PASSING.matcher(line).results().forEach(passing ->
                    pages.server().clock().advance(Duration.ofSeconds(Long.parseLong(passing.group(1)))));
            disk.breakDown(line.contains("is full"));
            if (line.contains("replica")) {
                replicas.add(TestServer.start("--dir", folder.toString(), "--replicaof", "127.0.0.1",
                        String.valueOf(pages.server().port())));
            }
        } else {
            pages.call(request(line));
        }
    }

    private static Request request(String line) {
        return Request.of(InlineWords.split(Bytes.of(line.replace("LARGE", LARGE))).orElseThrow());
    }
}
