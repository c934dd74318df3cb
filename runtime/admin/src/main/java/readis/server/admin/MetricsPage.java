package readis.server.admin;

import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.ExpositionFormats;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import readis.observability.metrics.Metrics;
import readis.protocol.Reply;

/// `/metrics`, for Prometheus. What INFO lacks is read with other commands and added in the form of INFO fields. A command
/// that the user may not run contributes none.
///
/// @param type the content type of the format that was asked for
record MetricsPage(String type, byte[] body) {

    private static final double MICROS = 1e6;
    private static final List<Reply> NO_SLOW_COMMAND = Collections.nCopies(3, Reply.integer(0));

    /// @param accept the formats that the caller understands; null for any
    static MetricsPage of(AdminClient client, String accept) {
        Map<String, Map<String, String>> sections = ServerPages.sections(client.ask("INFO", "everything"));
        sections.put("Slowlog", slowLog(client));
        sections.put("Config", settings(client));
        sections.put("Latency", latencies(client));
        if ("1".equals(sections.getOrDefault("Cluster", Map.of()).get("cluster_enabled"))) {
            sections.get("Cluster").putAll(cluster(client));
        }
        ExpositionFormatWriter format = ExpositionFormats.init().findWriter(accept);
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try {
            format.write(text, Metrics.of(sections), EscapingScheme.DEFAULT);
        } catch (IOException impossible) {
            throw new IllegalStateException(impossible);
        }
        return new MetricsPage(format.getContentType(), text.toByteArray());
    }

    private static Map<String, String> settings(AdminClient client) {
        Map<String, String> fields = new LinkedHashMap<>();
        entries(client.ask("CONFIG", "GET", "maxclients", "maxmemory", "databases", "repl-backlog-size",
                "client-output-buffer-limit")).forEach((name, value) -> fields.put("config_" + name, text(value)));
        return fields;
    }

    private static Map<String, String> cluster(AdminClient client) {
        return text(client.ask("CLUSTER", "INFO")).lines().filter(line -> line.startsWith("cluster_"))
                .map(line -> line.split(":", 2)).collect(Collectors.toMap(field -> field[0], field -> field[1]));
    }

    private static Map<String, String> latencies(AdminClient client) {
        Map<String, String> fields = new LinkedHashMap<>();
        KeyPages.items(client.ask("LATENCY", "LATEST")).stream().map(KeyPages::items).forEach(spike -> fields.put(
                "latency_spike_" + text(spike.get(0)), "time=" + text(spike.get(1)) + ",millis=" + text(spike.get(2))));
        entries(client.ask("LATENCY", "HISTOGRAM")).forEach((command, histogram) -> fields.put(
                "latency_histogram_" + command, entries(entries(histogram).get("histogram_usec")).entrySet().stream()
                        .map(bucket -> bucket.getKey() + "=" + text(bucket.getValue())).collect(Collectors.joining(","))));
        return fields;
    }

    private static Map<String, Reply> entries(Reply reply) {
        Map<String, Reply> byName = new LinkedHashMap<>();
        if (reply instanceof Reply.Map(List<Reply.Entry> entries)) {
            entries.forEach(entry -> byName.put(text(entry.key()), entry.value()));
        }
        return byName;
    }

    private static String text(Reply reply) {
        return Excerpt.bytes(reply).toString();
    }

    private static Map<String, String> slowLog(AdminClient client) {
        Map<String, String> fields = new LinkedHashMap<>();
        if (client.ask("SLOWLOG", "LEN") instanceof Reply.Int(long length)) {
            fields.put("slowlog_length", String.valueOf(length));
        }
        if (client.ask("SLOWLOG", "GET", 1) instanceof Reply.Array(List<Reply> entries)) {
            List<Reply> latest = entries.isEmpty() ? NO_SLOW_COMMAND : KeyPages.items(entries.getFirst());
            fields.put("slowlog_last_id", String.valueOf(KeyPages.number(latest.get(0))));
            fields.put("slowlog_last_seconds", String.valueOf(KeyPages.number(latest.get(2)) / MICROS));
        }
        return fields;
    }
}
