package readis.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import readis.protocol.Bytes;
import readis.protocol.Reply;

/// Renders an XRAY reply as a timeline, with the duration of each stage.
///
///        17322 ns   27 bytes read: GET
///            |
///        22523 ns   18 gates passed
///
/// @param values formats keys and the traced command's reply
record XrayPicture(ReplyFormatter values) implements ReplyFormatter {

    private static final int WIDTH = 96;
    private static final int MAX_LINES = 8;
    private static final String MARGIN = "        |      ";

    @Override
    public boolean isForPeople() {
        return true;
    }

    /// Other replies, such as errors, are formatted as usual.
    @Override
    public Bytes format(Reply reply) {
        ReplyFields xray = ReplyFields.of(reply);
        return xray.has("gates") && xray.has("nanoseconds") ? Bytes.of(picture(xray)) : values.format(reply);
    }

    private String picture(ReplyFields xray) {
        List<ReplyFields> gates = xray.steps("gates");
        boolean passes = gates.stream().allMatch(gate -> gate.number("passes") == 1);
        List<String> lines = new ArrayList<>();
        lines.add(part(xray, "read", count(xray.number("bytes-read")) + " read"));
        lines.add(MARGIN);
        gates(xray, gates, passes, lines);
        lines.add(MARGIN);
        if (passes) {
            command(xray, lines);
            lines.add(MARGIN);
            effects(xray, lines);
            lines.add(MARGIN);
        }
        lines.add(part(xray, "write", count(xray.number("bytes-written")) + " written"));
        return lines.stream().map(line -> line.stripTrailing() + "\n").collect(Collectors.joining()) + "\n"
                + values.format(xray.value("reply"));
    }

    private static String part(ReplyFields xray, String name, String what) {
        return "%9s ns   %s".formatted(ReplyFields.of(xray.value("nanoseconds")).number(name), what);
    }

    private static String count(long bytes) {
        return bytes == 1 ? "1 byte" : bytes + " bytes";
    }

    private static void gates(ReplyFields xray, List<ReplyFields> gates, boolean passes, List<String> lines) {
        String last = gates.isEmpty() ? "" : gates.getLast().text("gate");
        if (!passes) {
            lines.add(part(xray, "gates", "the gate '" + last + "' stops it, and the command does not run"));
            GateDescriptions.condition(last)
                    .ifPresent(condition -> lines.add(MARGIN + "this gate checks that " + condition));
            return;
        }
        lines.add(part(xray, "gates", gates.size() == 1 ? "1 gate passed"
                : gates.size() + " gates passed, in this order"));
        StringBuilder line = new StringBuilder(MARGIN);
        for (ReplyFields gate : gates) {
            String name = gate.text("gate");
            if (line.length() + name.length() + 2 > WIDTH) {
                lines.add(line.toString());
                line = new StringBuilder(MARGIN);
            }
            line.append(name).append(name.equals(last) ? "" : ", ");
        }
        lines.add(line.toString());
    }

    private void command(ReplyFields xray, List<String> lines) {
        lines.add(part(xray, "command", xray.text("command").toUpperCase(Locale.ROOT) + " runs"));
        add(xray.steps("lookups"), this::lookup, lines);
        add(xray.steps("values"), this::value, lines);
        add(xray.steps("events"), event -> "event '" + event.text("event") + "' of " + shown(event.value("key")), lines);
    }

    private interface Sentence {
        String of(ReplyFields step);
    }

    private static void add(List<ReplyFields> steps, Sentence sentence, List<String> lines) {
        steps.stream().limit(MAX_LINES).forEach(step -> lines.add(MARGIN + sentence.of(step)));
        if (steps.size() > MAX_LINES) {
            lines.add(MARGIN + "... and " + (steps.size() - MAX_LINES) + " more");
        }
    }

    private String lookup(ReplyFields lookup) {
        String where = switch (lookup.text("table")) {
            case "keys" -> "key table";
            case "deadlines" -> "expiry table";
            default -> "value's hash table";
        };
        return "looks up %s in the %s: bucket %s of %s, %s, %s".formatted(shown(lookup.value("key")), where,
                lookup.number("bucket"), lookup.number("buckets"), compared(lookup.number("compared")),
                lookup.number("found") == 1 ? "found" : "not found");
    }

    private static String compared(long entries) {
        return entries == 0 ? "empty" : entries == 1 ? "1 entry compared" : entries + " entries compared";
    }

    private String value(ReplyFields value) {
        String key = shown(value.value("key"));
        return value.text("type").equals("none") ? key + " does not exist" : "%s is a %s, encoded as %s in %s"
                .formatted(key, value.text("type"), value.text("encoding"), count(value.number("bytes")));
    }

    private void effects(ReplyFields xray, List<String> lines) {
        List<Reply> effects = ReplyFields.items(xray.value("effects"));
        if (effects.isEmpty()) {
            lines.add(part(xray, "propagate", "no effects to propagate to the AOF or replicas"));
            return;
        }
        lines.add(part(xray, "propagate", "effects: %s for the AOF, %s for replicas".formatted(
                count(xray.number("aof-bytes")), xray.number("replica-bytes"))));
        effects.stream().limit(MAX_LINES).forEach(effect -> lines.add(MARGIN + ReplyFields.items(effect).stream()
                .map(this::shown).collect(Collectors.joining(" "))));
    }

    private String shown(Reply value) {
        return values.format(value).toString().stripTrailing();
    }
}
