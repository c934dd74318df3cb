package readis.observability.metrics;

import static readis.observability.metrics.Series.Kind.COUNTER;
import static readis.observability.metrics.Series.Kind.GAUGE;
import static readis.observability.metrics.Series.Kind.UNTYPED;

import io.prometheus.metrics.model.snapshots.Labels;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Labelled series: one per command, database, error code or replica. Their INFO fields hold several values, as in
/// `db0:keys=3,expires=1`.
final class LabelledSeries {

    private static final double MICROS = 1e6;
    private static final double MILLIS = 1e3;
    private static final int MAX_EMPTY_DATABASES = 1024;
    /// The labels of redis_exporter's `instance_info`.
    private static final List<String> INSTANCE = List.of("role", "redis_version", "redis_build_id", "redis_mode", "os",
            "maxmemory_policy", "tcp_port", "run_id", "process_id", "master_replid");

    private final Metrics metrics;
    private final Map<String, String> fields;

    LabelledSeries(Metrics metrics, Map<String, String> fields) {
        this.metrics = metrics;
        this.fields = fields;
    }

    void addAll() {
        metrics.add("up", GAUGE, "Whether the server answers", Labels.EMPTY, 1);
        metrics.add("instance_info", GAUGE, "Role, version and identity", labels(INSTANCE), 1);
        addEmptyDatabases();
        each("(db[0-9]+)", (name, figures) -> addDatabase(Labels.of("db", name), figures));
        each("slave([0-9]+)", (_, figures) -> addReplica(figures));
        each("master([0-9]+)", (_, figures) -> addMonitoredMaster(figures));
        each("cmdstat_(.*)", (name, figures) -> addCommand(Labels.of("cmd", name), figures));
        each("errorstat_(.*)", (code, figures) -> metrics.add("errors_total", COUNTER, "Errors by error code",
                Labels.of("err", code), number(figures, "count")));
        each("latency_percentiles_usec_(.*)", this::addPercentiles);
        each("latency_histogram_(.*)",
                (name, figures) -> metrics.addLatencies(Labels.of("cmd", name), figures, statistic(name, "usec")));
        each("latency_spike_(.*)", (event, figures) -> addSpike(Labels.of("event_name", event), figures));
        each("(cluster_stats_messages_.+_(sent|received))", (field, _) -> metrics.add(field.replace('-', '_'), GAUGE,
                "Bus messages of one type", Labels.EMPTY, number(fields, field)));
        addBufferLimits();
        if (fields.containsKey("master_host")) {
            addMaster();
        }
        if (fields.containsKey("server_time_usec")) {
            metrics.add("start_time_seconds", GAUGE, "When the server started", Labels.EMPTY,
                    Math.floor(number(fields, "server_time_usec") / MICROS) - number(fields, "uptime_in_seconds"));
        }
    }

    /// Calls `action` for each field whose name matches, with the first group of `regex` and the field's values.
    private void each(String regex, BiConsumer<String, Map<String, String>> action) {
        Matcher name = Pattern.compile(regex).matcher("");
        fields.forEach((field, value) -> {
            if (name.reset(field).matches()) {
                action.accept(name.group(1), figures(value));
            }
        });
    }

    private Labels labels(List<String> names) {
        return Labels.of(names, names.stream().map(name -> fields.getOrDefault(name, "")).toList());
    }

    /// Parses `keys=3,expires=1`.
    private static Map<String, String> figures(String value) {
        Map<String, String> figures = new LinkedHashMap<>();
        for (String figure : value.split(",", -1)) {
            int sign = figure.indexOf('=');
            if (sign > 0) {
                figures.put(figure.substring(0, sign), figure.substring(sign + 1));
            }
        }
        return figures;
    }

    private static double number(Map<String, String> figures, String name) {
        return Double.parseDouble(figures.get(name));
    }

    /// INFO omits empty databases, but a series that disappears cannot be compared with 0.
    private void addEmptyDatabases() {
        int count = Math.min(MAX_EMPTY_DATABASES, Integer.parseInt(fields.getOrDefault("config_databases", "0")));
        IntStream.range(0, count).forEach(index -> addKeys(Labels.of("db", "db" + index), 0, 0));
    }

    private void addKeys(Labels database, double keys, double expiring) {
        metrics.add("db_keys", GAUGE, "Keys", database, keys);
        metrics.add("db_keys_expiring", GAUGE, "Keys with a TTL", database, expiring);
    }

    private void addDatabase(Labels database, Map<String, String> figures) {
        addKeys(database, number(figures, "keys"), number(figures, "expires"));
        metrics.add("db_avg_ttl_seconds", GAUGE, "Average TTL", database,
                number(figures, "avg_ttl") / MILLIS);
    }

    private void addCommand(Labels command, Map<String, String> figures) {
        metrics.add("commands_total", COUNTER, "Calls", command, number(figures, "calls"));
        metrics.add("commands_duration_seconds_total", COUNTER, "Total duration of calls", command,
                number(figures, "usec") / MICROS);
        metrics.add("commands_rejected_calls_total", COUNTER, "Calls that were refused before they ran", command,
                number(figures, "rejected_calls"));
        metrics.add("commands_failed_calls_total", COUNTER, "Calls that ran and returned an error", command,
                number(figures, "failed_calls"));
    }

    private void addReplica(Map<String, String> figures) {
        Labels replica = Labels.of("slave_ip", figures.get("ip"), "slave_port", figures.get("port"),
                "slave_state", figures.get("state"));
        metrics.add("connected_slave_offset_bytes", GAUGE, "A replica's acknowledged offset", replica,
                number(figures, "offset"));
        metrics.add("connected_slave_lag_seconds", GAUGE, "Time since a replica's last acknowledgment", replica,
                number(figures, "lag"));
    }

    private void addPercentiles(String command, Map<String, String> figures) {
        figures.forEach((percentile, micros) -> metrics.add("latency_percentiles_usec", UNTYPED,
                "Latency percentiles per command",
                Labels.of("cmd", command, "quantile", percentile.substring(1)), Double.parseDouble(micros)));
        Labels labels = Labels.of("cmd", command);
        metrics.add("latency_percentiles_usec_count", UNTYPED, "Calls", labels, statistic(command, "calls"));
        metrics.add("latency_percentiles_usec_sum", UNTYPED, "Total duration of calls", labels, statistic(command, "usec"));
    }

    private double statistic(String command, String name) {
        return number(figures(fields.getOrDefault("cmdstat_" + command, "calls=0,usec=0")), name);
    }

    private void addSpike(Labels event, Map<String, String> figures) {
        metrics.add("latency_spike_last", GAUGE, "When the latest spike happened", event, number(figures, "time"));
        metrics.add("latency_spike_duration_seconds", GAUGE, "How long the latest spike took", event,
                number(figures, "millis") / MILLIS);
    }

    /// The setting has four words per client class: the class, the hard limit, the soft limit and its seconds.
    private void addBufferLimits() {
        String name = "config_client_output_buffer_limit_";
        String[] words = fields.getOrDefault("config_client-output-buffer-limit", "").split(" ", -1);
        for (int i = 0; i + 3 < words.length; i += 4) {
            Labels hard = Labels.of("class", words[i], "limit", "hard");
            Labels soft = Labels.of("class", words[i], "limit", "soft");
            metrics.add(name + "bytes", GAUGE, "Output buffer limits", hard, Double.parseDouble(words[i + 1]));
            metrics.add(name + "bytes", GAUGE, "Output buffer limits", soft, Double.parseDouble(words[i + 2]));
            metrics.add(name + "overcome_seconds", GAUGE, "How long a soft limit may be exceeded", soft,
                    Double.parseDouble(words[i + 3]));
        }
    }

    private void addMonitoredMaster(Map<String, String> figures) {
        Labels master = Labels.of("master_name", figures.get("name"), "master_address", figures.get("address"));
        String status = figures.get("status");
        metrics.add("sentinel_master_status", GAUGE, "Whether a monitored master is up", master.add("master_status", status),
                status.equals("ok") ? 1 : 0);
        metrics.add("sentinel_master_slaves", GAUGE, "A master's known replicas", master, number(figures, "slaves"));
        metrics.add("sentinel_master_sentinels", GAUGE, "A master's known sentinels", master, number(figures, "sentinels"));
    }

    private void addMaster() {
        Labels master = labels(List.of("master_host", "master_port"));
        metrics.add("master_link_up", GAUGE, "Whether this replica is connected to its master", master,
                "up".equals(fields.get("master_link_status")) ? 1 : 0);
        metrics.add("master_last_io_seconds_ago", GAUGE, "Time since the last data from the master", master,
                number(fields, "master_last_io_seconds_ago"));
        metrics.add("master_sync_in_progress", GAUGE, "Whether a full sync with the master is in progress", master,
                number(fields, "master_sync_in_progress"));
        metrics.add("slave_repl_offset", GAUGE, "This replica's replication offset", master,
                number(fields, "slave_repl_offset"));
        metrics.add("slave_info", GAUGE, "Replica settings", master.add("read_only", fields.get("slave_read_only")), 1);
    }
}
