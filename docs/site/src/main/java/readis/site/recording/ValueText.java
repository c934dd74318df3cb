package readis.site.recording;

import static java.util.stream.Collectors.joining;
import static readis.site.recording.Fields.read;

import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SequencedSet;
import java.util.Set;

/// Describes an object of the example in a few characters, or returns the empty string for one that is not plain data.
///
/// Looking must not change the run, and a method of Readis may: a lookup in a `Dict` moves a bucket. So this class reads
/// only the fields of Readis's objects, and does not even call their `toString`.
final class ValueText {

    /// A larger number may be a time.
    static final long LARGEST_PLAIN_NUMBER = 100_000;
    private static final long FARTHEST_TIME_MILLIS = Duration.ofDays(400).toMillis();
    private static final int LONGEST_TEXT = 44;
    private static final int MOST_ITEMS = 6;
    private static final int MOST_COMPONENTS = 5;
    private static final int MOST_LEVELS = 4;

    private final Object test;

    /// @param test its fields name its servers and clients, and its field `start` is the time from which others count
    ValueText(Object test) {
        this.test = test;
    }

    String of(Object value) {
        return of(value, 0);
    }

    /// The name of the test's field that holds `value`, if the test has several fields of that type.
    Optional<String> nameOf(Object value) {
        List<Field> alike = Fields.of(test).filter(field -> field.getType().isInstance(value)).toList();
        return alike.stream().filter(field -> alike.size() > 1 && read(test, field) == value)
                .map(Field::getName).findFirst();
    }

    String of(Object value, int level) {
        return switch (value) {
            case null -> "null";
            case Long number when number == Long.MAX_VALUE -> "Long.MAX_VALUE";
            case Long number -> number(number);
            case Integer _, Double _, Boolean _, BitSet _, Path _ -> shortened(value.toString());
            case Enum<?> constant -> constant.name();
            case String text -> quoted(text);
            case byte[] bytes -> quoted(latin1(ByteBuffer.wrap(bytes)));
            case ByteBuffer bytes -> quoted(latin1(bytes));
            case Optional<?> optional -> optional.map(present -> of(present, level)).orElse("empty");
            case OptionalLong optional -> optional.isPresent() ? number(optional.getAsLong()) : "empty";
            case OptionalInt optional -> optional.isPresent() ? number(optional.getAsInt()) : "empty";
            case Object _ when level > MOST_LEVELS -> "…";
            case int[] numbers -> items(Arrays.stream(numbers).boxed().toList(), level, "[%s]");
            case long[] numbers -> items(Arrays.stream(numbers).boxed().toList(), level, "[%s]");
            case Object[] table when ReadisValues.isTableOfDict(table) -> new ReadisValues(this).ofBuckets(table);
            case Object[] array -> items(Arrays.asList(array), level, "[%s]");
            case Object _ when value.getClass().getClassLoader() != null ->
                    nameOf(value).orElseGet(() -> new ReadisValues(this).of(value, level));
            // The order of such a set can differ from run to run.
            case Set<?> set when !(set instanceof SequencedSet) ->
                    items(set.stream().sorted(Comparator.comparing(item -> inner(item, level))).toList(), level, "[%s]");
            case Collection<?> items -> items(items, level, "[%s]");
            case Map<?, ?> map -> items(map.entrySet(), level, "{%s}");
            case Map.Entry<?, ?> entry -> inner(entry.getKey(), level) + ": " + inner(entry.getValue(), level);
            default -> "";
        };
    }

    /// A record with many components holds settings or collaborators, and would be a dump.
    String ofRecord(Object value, int level) {
        String name = value.getClass().getSimpleName();
        List<Object> components = Fields.of(value).map(field -> read(value, field)).toList();
        if (components.size() > MOST_COMPONENTS) {
            return "";
        }
        return components.isEmpty() ? name : items(components, level, name + "(%s)");
    }

    private String items(Collection<?> items, int level, String format) {
        List<String> texts = items.stream().limit(MOST_ITEMS).map(item -> inner(item, level)).toList();
        String rest = items.size() > MOST_ITEMS ? ", … %s in all".formatted(items.size()) : "";
        boolean saysNothing = !texts.isEmpty() && texts.stream().allMatch("…"::equals);
        return saysNothing ? "" : format.formatted(String.join(", ", texts) + rest);
    }

    private String inner(Object value, int level) {
        String text = of(value, level + 1);
        return text.isEmpty() ? "…" : text;
    }

    /// A time that is subtracted from 0, which may stand for "never", gives a number near `-start`.
    private String number(long number) {
        return Fields.of(test).filter(field -> field.getName().equals("start")).map(field -> (long) read(test, field))
                .findFirst().flatMap(start -> near(start, "start", number).or(() -> near(-start, "-start", number)))
                .orElse(String.valueOf(number));
    }

    private static Optional<String> near(long origin, String name, long number) {
        long millis = number - origin;
        long farthest = Math.min(FARTHEST_TIME_MILLIS, Math.abs(origin) / 2);
        return -farthest < millis && millis < farthest
                ? Optional.of("%s%s%s ms".formatted(name, millis < 0 ? "" : "+", millis)) : Optional.empty();
    }

    static String character(int code) {
        return "'" + escaped(code) + "'";
    }

    /// An ID of 40 hex digits is cut to its first six, or to its last if that is a node's name padded with zeros.
    static String quoted(String text) {
        String withShortIds = text.replaceAll("0{39}([a-f])", "$1").replaceAll("(\\p{XDigit}{6})\\p{XDigit}{34}", "$1…");
        return shortened(withShortIds).chars().mapToObj(ValueText::escaped).collect(joining("", "\"", "\""));
    }

    static String shortened(String text) {
        int half = LONGEST_TEXT / 2;
        return text.length() <= LONGEST_TEXT ? text : text.substring(0, half) + "…" + text.substring(text.length() - half);
    }

    private static String escaped(int code) {
        return switch (code) {
            case '\r' -> "\\r";
            case '\n' -> "\\n";
            case '\\', '"' -> "\\" + (char) code;
            default -> code < ' ' || 0x7f <= code && code <= 0xff ? "\\x%02x".formatted(code) : Character.toString(code);
        };
    }

    /// The remaining bytes, without moving the position.
    static String latin1(ByteBuffer bytes) {
        return StandardCharsets.ISO_8859_1.decode(bytes.duplicate()).toString();
    }
}
