package readis.observability.metrics;

import static readis.observability.metrics.Series.Kind.COUNTER;
import static readis.observability.metrics.Series.Kind.GAUGE;
import static readis.observability.metrics.Series.Kind.UNTYPED;

import io.prometheus.metrics.model.snapshots.Labels;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Labelled series: one per command, database, error code or replica. Their INFO fields hold several values, as in
/// `db0:keys=3,expires=1`.
final class LabelledSeries {

    private static final double MICROS = 1e6;
    private static final double MILLIS = 1e3;
    private static final String PERCENTILES = "latency_percentiles_usec_";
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
        fields.forEach((field, value) -> {
            if (field.matches("db[0-9]+")) {
                addDatabase(Labels.of("db", field), figures(value));
            } else if (field.matches("slave[0-9]+")) {
                addReplica(figures(value));
            } else if (field.startsWith("cmdstat_")) {
                addCommand(Labels.of("cmd", after("cmdstat_", field)), figures(value));
            } else if (field.startsWith("errorstat_")) {
                metrics.add("errors_total", COUNTER, "Errors by their code", Labels.of("err", after("errorstat_", field)),
                        number(figures(value), "count"));
            } else if (field.startsWith(PERCENTILES)) {
                addPercentiles(after(PERCENTILES, field), figures(value));
            }
        });
        if (fields.containsKey("master_host")) {
            addMaster();
        }
    }

    private static String after(String prefix, String field) {
        return field.substring(prefix.length());
    }

    private Labels labels(List<String> names) {
        return Labels.of(names, names.stream().map(name -> fields.getOrDefault(name, "")).toList());
    }

    /// Parses `keys=3,expires=1`.
    private static Map<String, String> figures(String value) {
        Map<String, String> figures = new LinkedHashMap<>();
        for (String figure : value.split(",", -1)) {
            int sign = figure.indexOf('=');
            figures.put(figure.substring(0, sign), figure.substring(sign + 1));
        }
        return figures;
    }

    private static double number(Map<String, String> figures, String name) {
        return Double.parseDouble(figures.get(name));
    }

    private void addDatabase(Labels database, Map<String, String> figures) {
        metrics.add("db_keys", GAUGE, "Keys", database, number(figures, "keys"));
        metrics.add("db_keys_expiring", GAUGE, "Keys with a TTL", database, number(figures, "expires"));
        metrics.add("db_avg_ttl_seconds", GAUGE, "Average TTL", database,
                number(figures, "avg_ttl") / MILLIS);
    }

    private void addCommand(Labels command, Map<String, String> figures) {
        metrics.add("commands_total", COUNTER, "Calls", command, number(figures, "calls"));
        metrics.add("commands_duration_seconds_total", COUNTER, "Total duration of calls", command,
                number(figures, "usec") / MICROS);
        metrics.add("commands_rejected_calls_total", COUNTER, "Calls that were refused before they ran", command,
                number(figures, "rejected_calls"));
        metrics.add("commands_failed_calls_total", COUNTER, "Calls that ran and gave an error", command,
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
    }

    private void addMaster() {
        Labels master = labels(List.of("master_host", "master_port"));
        metrics.add("master_link_up", GAUGE, "Whether this replica is connected to its master", master,
                "up".equals(fields.get("master_link_status")) ? 1 : 0);
        metrics.add("master_last_io_seconds_ago", GAUGE, "Time since the last data from the master", master,
                number(fields, "master_last_io_seconds_ago"));
        metrics.add("master_sync_in_progress", GAUGE, "Whether a snapshot comes from the master", master,
                number(fields, "master_sync_in_progress"));
        metrics.add("slave_repl_offset", GAUGE, "This replica's replication offset", master,
                number(fields, "slave_repl_offset"));
        metrics.add("slave_info", GAUGE, "Replica settings", master.add("read_only", fields.get("slave_read_only")), 1);
    }
}
