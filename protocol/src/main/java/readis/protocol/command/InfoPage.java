package readis.protocol.command;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The figures of INFO, gathered from all rooms: sections of `name:value` lines.
///
/// Two rooms may add to one section. Each figure is real: what a room cannot tell, it leaves out.
public final class InfoPage {

    private final Map<String, Map<String, String>> sections = new LinkedHashMap<>();
    private final Predicate<String> wanted;

    /// A page with all sections.
    public InfoPage() {
        this(_ -> true);
    }

    /// @param wanted whether a section is to be shown; what is added to others is dropped
    public InfoPage(Predicate<String> wanted) {
        this.wanted = wanted;
    }

    /// Whether a section is to be shown: figures that cost much need not be measured for others.
    public boolean wants(String section) {
        return wanted.test(section);
    }

    /// Adds a figure to a section, which comes into being with its first figure.
    public InfoPage add(String section, String name, Object value) {
        if (wants(section)) {
            section(section).put(name, oneLine(value));
        }
        return this;
    }

    /// Adds one line for each of `values`, all with the same name.
    public InfoPage addEach(String section, String name, List<String> values) {
        if (wants(section) && !values.isEmpty()) {
            section(section).put(name, values.stream().map(InfoPage::oneLine)
                    .collect(Collectors.joining("\r\n" + safeName(name) + ":")));
        }
        return this;
    }

    /// A value may be a user's text, such as a host name. With a line break, it could forge another field.
    private static String oneLine(Object value) {
        return value instanceof Number ? value.toString() : String.valueOf(value).replace('\r', ' ').replace('\n', ' ');
    }

    /// Replaces the separators in a name (Redis: `getSafeInfoString`).
    private static String safeName(String name) {
        return name.replace('#', '_').replace(':', '_').replace('\r', '_').replace('\n', '_');
    }

    /// Adds a number of bytes, and the same for a person to read.
    public InfoPage addSize(String section, String name, long bytes) {
        return wants(section) ? add(section, name, bytes).add(section, name + "_human", human(bytes)) : this;
    }

    /// A number of bytes as a person reads it: `1.06M` (Redis: `bytesToHuman`).
    public static String human(long bytes) {
        String units = "BKMGTP";
        int unit = 0;
        double size = bytes;
        while (size >= 1024 && unit < units.length() - 1) {
            size /= 1024;
            unit++;
        }
        return unit == 0 ? bytes + "B" : decimals(size, 2) + units.charAt(unit);
    }

    /// A finite number with exactly `places` decimals, as `%.2f` writes it for two, without parsing a format.
    public static String decimals(double number, int places) {
        return BigDecimal.valueOf(number).setScale(places, RoundingMode.HALF_UP).toPlainString();
    }

    /// Makes sure that a section is shown, even without figures.
    public InfoPage open(String section) {
        if (wants(section)) {
            section(section);
        }
        return this;
    }

    private Map<String, String> section(String name) {
        return sections.computeIfAbsent(name, _ -> new LinkedHashMap<>());
    }

    /// The sections and their figures, in the order in which they were added.
    public Map<String, Map<String, String>> sections() {
        return sections;
    }

    /// The text of one section: its heading and its lines, ended by CR LF as Redis has it.
    public String text(String section) {
        StringBuilder text = new StringBuilder("# " + safeName(section) + "\r\n");
        sections.get(section).forEach((name, value) ->
                text.append(safeName(name)).append(':').append(value).append("\r\n"));
        return text.toString();
    }
}
