package readis.site.recording;

import static java.util.stream.Collectors.joining;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Describes an object of the example in a few characters, or returns the empty string for one that is not plain data.
///
/// Looking must not change the run, and a method of Readis may: a lookup in a `Dict` moves a bucket. So this class reads
/// only the fields of Readis's objects, and does not even call their `toString`.
final class ValueText {

    /// A larger number may be a time.
    static final long LARGEST_PLAIN_NUMBER = 100_000;
    private static final long LONGEST_RUN_MILLIS = Duration.ofMinutes(10).toMillis();
    private static final int LONGEST_TEXT = 44;
    private static final int MOST_ITEMS = 5;
    private static final int MOST_LEVELS = 4;

    /// The classes that are described by one of their fields.
    private static final Map<String, String> MAIN_FIELD = Map.ofEntries(
            Map.entry("readis.expiration.EvictionPool", "candidates"),
            Map.entry("readis.persistence.snapshot.Snapshot$Reached", "key"),
            Map.entry("readis.protocol.Bytes", "array"),
            Map.entry("readis.protocol.command.Command", "fullName"),
            Map.entry("readis.replication.MasterStream$Unit", "requests"),
            Map.entry("readis.replication.ReplicationId", "digits"),
            Map.entry("readis.storage.Dict$Entry", "key"),
            Map.entry("readis.storage.Effect", "request"),
            Map.entry("readis.storage.strings.StringValue$Number", "number"),
            Map.entry("readis.transactions.Transaction$Queued", "request"));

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
        List<Field> alike = fields(test).filter(field -> field.getType().isInstance(value)).toList();
        return alike.stream().filter(field -> alike.size() > 1 && read(test, field) == value)
                .map(Field::getName).findFirst();
    }

    private String of(Object value, int level) {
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
            case Object[] table when table.getClass().getTypeName().equals("readis.storage.Dict$Entry[]") ->
                    ofBuckets(table);
            case Object[] array -> items(Arrays.asList(array), level, "[%s]");
            case Object _ when value.getClass().getClassLoader() != null ->
                    nameOf(value).orElseGet(() -> ofReadis(value, level));
            case Collection<?> items -> items(items, level, "[%s]");
            case Map<?, ?> map -> items(map.entrySet(), level, "{%s}");
            case Map.Entry<?, ?> entry -> inner(entry.getKey(), level) + ": " + inner(entry.getValue(), level);
            default -> "";
        };
    }

    private String ofReadis(Object value, int level) {
        String type = value.getClass().getName();
        return switch (type) {
            case "readis.cluster.ClusterNode" -> of(read(value, "id")).replace("\"", "");
            case "readis.cluster.ScriptedNode$Recorder" -> "";
            case "readis.persistence.Sink" -> quoted(queued(value));
            case "readis.persistence.snapshot.Snapshot$Part" ->
                    "db %s, early %s".formatted(read(value, "database"), of(read(value, "early")));
            case "readis.protocol.Request" -> shortened(Stream.of((Object[]) read(value, "words"))
                    .map(word -> of(word).replaceFirst("^\"([^ ]+)\"$", "$1")).collect(joining(" ")));
            case "readis.protocol.Line" -> quoted(slice(value, "bytes", 0, "length"));
            case "readis.protocol.Payload" -> ofPayload(value);
            case "readis.protocol.RequestLimits" -> "";
            case "readis.protocol.command.Session" -> "client " + read(value, "id");
            case "readis.storage.strings.StringValue$Embedded" -> of(ByteBuffer.allocate(Long.BYTES)
                    .order(ByteOrder.LITTLE_ENDIAN).putLong(0, (long) read(value, "packed"))
                    .limit((int) read(value, "length")));
            case "readis.transactions.Transaction" -> ofTransaction(value);
            case "readis.protocol.WireBuffer" -> quoted(queued(value));
            case String _ when MAIN_FIELD.containsKey(type) -> of(read(value, MAIN_FIELD.get(type)), level);
            default -> value instanceof Record ? ofRecord(value, level) : "";
        };
    }

    private static String queued(Object chunkQueue) {
        return ((Collection<?>) read(chunkQueue, "sealed")).stream().map(chunk -> latin1((ByteBuffer) chunk))
                .collect(joining()) + slice(chunkQueue, "tail", (int) read(chunkQueue, "start"), "end");
    }

    /// A bulk string that arrives in one piece is not counted in `filled`.
    private static String ofPayload(Object payload) {
        return quoted(slice(payload, "bytes", 0, (int) read(payload, "filled") == 0 ? "length" : "filled"));
    }

    /// The keys in each non-empty bucket of a `Dict`'s table.
    private String ofBuckets(Object[] table) {
        Map<Integer, List<Object>> chains = new TreeMap<>();
        for (int bucket = 0; bucket < table.length; bucket++) {
            if (table[bucket] != null) {
                chains.put(bucket, Stream.iterate(table[bucket], Objects::nonNull, entry -> read(entry, "next")).toList());
            }
        }
        return table.length + " buckets " + of(chains);
    }

    /// The flags that are set, and the queue.
    private String ofTransaction(Object transaction) {
        Stream<String> flags = Stream.of("open", "broken", "outdated").filter(flag -> (boolean) read(transaction, flag));
        return Stream.concat(flags, Stream.of(of(read(transaction, "queue")))).collect(joining(", ", "Transaction(", ")"));
    }

    /// A record with many components holds settings or collaborators, and would be a dump.
    private String ofRecord(Object value, int level) {
        String name = value.getClass().getSimpleName();
        List<Object> components = fields(value).map(field -> read(value, field)).toList();
        if (components.size() > MOST_ITEMS) {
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

    private String number(long number) {
        return fields(test).filter(field -> field.getName().equals("start")).map(field -> number - (long) read(test, field))
                .filter(millis -> -LONGEST_RUN_MILLIS < millis && millis < LONGEST_RUN_MILLIS).findFirst()
                .map(millis -> "start%s%s ms".formatted(millis < 0 ? "" : "+", millis)).orElse(String.valueOf(number));
    }

    static String character(int code) {
        return "'" + escaped(code) + "'";
    }

    /// An ID of 40 hex digits is cut to its first six, or to its last if that is a node's name padded with zeros.
    private static String quoted(String text) {
        String withShortIds = text.replaceAll("0{39}([a-f])", "$1").replaceAll("(\\p{XDigit}{6})\\p{XDigit}{34}", "$1…");
        return shortened(withShortIds).chars().mapToObj(ValueText::escaped).collect(joining("", "\"", "\""));
    }

    private static String shortened(String text) {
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
    private static String latin1(ByteBuffer bytes) {
        return StandardCharsets.ISO_8859_1.decode(bytes.duplicate()).toString();
    }

    private static String slice(Object owner, String array, int start, String end) {
        byte[] bytes = (byte[]) read(owner, array);
        return latin1(ByteBuffer.wrap(bytes, start, Math.min(bytes.length, (int) read(owner, end)) - start));
    }

    private static Stream<Field> fields(Object owner) {
        return Stream.<Class<?>>iterate(owner.getClass(), Objects::nonNull, Class::getSuperclass)
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()));
    }

    private static Object read(Object owner, String name) {
        return read(owner, fields(owner).filter(field -> field.getName().equals(name)).findFirst().orElseThrow());
    }

    private static Object read(Object owner, Field field) {
        try {
            field.setAccessible(true);
            return field.get(owner);
        } catch (IllegalAccessException refused) {
            throw new IllegalStateException(refused);
        }
    }
}
