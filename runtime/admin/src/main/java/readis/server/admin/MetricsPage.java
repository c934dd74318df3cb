package readis.server.admin;

import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.ExpositionFormats;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import readis.observability.metrics.Metrics;
import readis.protocol.Reply;

/// `/metrics`, for Prometheus.
///
/// @param type the content type of the format that was asked for
record MetricsPage(String type, byte[] body) {

    private static final double MICROS = 1e6;

    /// @param accept the formats that the caller understands; null for any
    static MetricsPage of(AdminClient client, String accept) {
        Map<String, Map<String, String>> sections = ServerPages.sections(client.ask("INFO", "everything"));
        sections.put("Slowlog", slowLog(client));
        ExpositionFormatWriter format = ExpositionFormats.init().findWriter(accept);
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try {
            format.write(text, Metrics.of(sections), EscapingScheme.DEFAULT);
        } catch (IOException impossible) {
            throw new IllegalStateException(impossible);
        }
        return new MetricsPage(format.getContentType(), text.toByteArray());
    }

    /// INFO-style fields; empty if the user lacks permission.
    private static Map<String, String> slowLog(AdminClient client) {
        Map<String, String> fields = new LinkedHashMap<>();
        if (client.ask("SLOWLOG", "LEN") instanceof Reply.Int(long length)) {
            fields.put("slowlog_length", String.valueOf(length));
        }
        if (client.ask("SLOWLOG", "GET", 1) instanceof Reply.Array(List<Reply> entries) && !entries.isEmpty()) {
            List<Reply> latest = KeyPages.items(entries.getFirst());
            fields.put("slowlog_last_id", String.valueOf(KeyPages.number(latest.get(0))));
            fields.put("slowlog_last_seconds", String.valueOf(KeyPages.number(latest.get(2)) / MICROS));
        }
        return fields;
    }
}
