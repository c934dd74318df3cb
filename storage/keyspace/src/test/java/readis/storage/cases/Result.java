package readis.storage.cases;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.Reply;

/// What one server did in one case.
///
/// @param events each as its name and key, including `keymiss`
/// @param changes how much the command added to the dirty counter
/// @param observed the replies to the row's observations
/// @param now the server's time in Unix ms, which stands still during a case
record Result(Reply reply, List<String> events, long changes, List<Reply> observed, long now) {

    private static final Pattern UNIX_MILLISECONDS = Pattern.compile("\\b\\d{13}\\b");
    private static final long DAY = 86_400_000;

    /// The text to compare, in which times near the server's clock are relative to it.
    String text(Row row, Case tried) {
        StringBuilder text = new StringBuilder(tried + "\n  reply " + show(reply, tried.command().isUnordered()));
        text.append("\n  events ").append(events).append("\n  changes ").append(changes);
        for (int i = 0; i < observed.size(); i++) {
            Line observation = row.observations().get(i);
            text.append("\n  ").append(observation.text()).append(": ");
            text.append(show(observed.get(i), observation.isUnordered()));
        }
        return row.ignored().map(pattern -> pattern.matcher(text).replaceAll("...")).orElseGet(text::toString);
    }

    private String show(Reply shown, boolean isUnordered) {
        return switch (shown) {
            case Reply.Simple(Bytes text) -> "+" + text.toLatin1();
            case Reply.Error(Bytes text) -> "-" + text.toLatin1();
            case Reply.Bulk(Bytes value) -> '"' + withRelativeTimes(value.toLatin1()) + '"';
            case Reply.Int(long number) -> relative(number);
            case Reply.Double(double number) -> "," + number;
            case Reply.Null() -> "nil";
            case Reply.NullArray() -> "nil-array";
            case Reply.Array(List<Reply> items) -> "*" + show(items.stream(), isUnordered);
            case Reply.Set(List<Reply> items) -> "~" + show(items.stream(), isUnordered);
            case Reply.Map(List<Reply.Entry> entries) ->
                    "%" + show(entries.stream().map(entry -> Reply.array(entry.key(), entry.value())), isUnordered);
            default -> throw new AssertionError("no data type replies " + shown);
        };
    }

    private String show(Stream<? extends Reply> items, boolean isUnordered) {
        Stream<String> texts = items.map(item -> show(item, isUnordered));
        return (isUnordered ? texts.sorted() : texts).collect(Collectors.joining(" ", "[", "]"));
    }

    private String withRelativeTimes(String text) {
        return text.length() < 13 ? text
                : UNIX_MILLISECONDS.matcher(text).replaceAll(time -> relative(Long.parseLong(time.group())));
    }

    private String relative(long number) {
        return number > now - DAY && number < now + DAY ? "now+" + (number - now) : String.valueOf(number);
    }
}
