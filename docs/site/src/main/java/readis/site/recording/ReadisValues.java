package readis.site.recording;

import static java.util.stream.Collectors.joining;
import static readis.site.recording.Fields.read;
import static readis.site.recording.ValueText.latin1;
import static readis.site.recording.ValueText.quoted;
import static readis.site.recording.ValueText.shortened;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The fields that describe each of Readis's classes. A class that is neither listed here nor a record is not shown.
///
/// @param text describes the values of these fields
record ReadisValues(ValueText text) {

    /// The classes that are described by one of their fields.
    private static final Map<String, String> MAIN_FIELD = Map.ofEntries(
            Map.entry("readis.expiration.EvictionPool", "candidates"),
            Map.entry("readis.persistence.snapshot.Snapshot$Reached", "key"),
            Map.entry("readis.protocol.Bytes", "array"),
            Map.entry("readis.protocol.command.Command", "fullName"),
            Map.entry("readis.replication.MasterStream$Unit", "requests"),
            Map.entry("readis.replication.ReplicationId", "digits"),
            Map.entry("readis.server.execution.CommandGate", "name"),
            Map.entry("readis.storage.Dict$Entry", "key"),
            Map.entry("readis.storage.Effect", "request"),
            Map.entry("readis.storage.strings.StringValue$Number", "number"),
            Map.entry("readis.storage.strings.StringValue$Text", "array"),
            Map.entry("readis.transactions.Transaction$Queued", "request"));

    String of(Object value, int level) {
        String type = value.getClass().getName();
        return switch (type) {
            case "readis.cluster.ClusterNode" -> text.of(read(value, "id")).replace("\"", "");
            case "readis.cluster.ScriptedNode$Recorder" -> "";
            case "readis.persistence.Sink" -> quoted(queued(value));
            case "readis.persistence.snapshot.Snapshot$Part" ->
                    "db %s, early %s".formatted(read(value, "database"), text.of(read(value, "early")));
            case "readis.protocol.Request" -> shortened(Stream.of((Object[]) read(value, "words"))
                    .map(word -> text.of(word).replaceFirst("^\"([^ ]+)\"$", "$1")).collect(joining(" ")));
            case "readis.protocol.Line" -> quoted(slice(value, "bytes", 0, "length"));
            case "readis.protocol.Payload" -> ofPayload(value);
            case "readis.protocol.RequestLimits" -> "";
            case "readis.protocol.command.Session" -> "client " + read(value, "id");
            case "readis.storage.strings.RawString" -> quoted(slice(value, "array", 0, "length"));
            case "readis.storage.strings.StringValue$Embedded" -> text.of(ByteBuffer.allocate(Long.BYTES)
                    .order(ByteOrder.LITTLE_ENDIAN).putLong(0, (long) read(value, "packed"))
                    .limit((int) read(value, "length")));
            case "readis.transactions.Transaction" -> ofTransaction(value);
            case "readis.protocol.WireBuffer" -> quoted(queued(value));
            case String _ when MAIN_FIELD.containsKey(type) -> text.of(read(value, MAIN_FIELD.get(type)), level);
            default -> value instanceof Record ? text.ofRecord(value, level) : "";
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

    static boolean isTableOfDict(Object[] array) {
        return array.getClass().getTypeName().equals("readis.storage.Dict$Entry[]");
    }

    /// The keys in each non-empty bucket of a `Dict`'s table.
    String ofBuckets(Object[] table) {
        Map<Integer, List<Object>> chains = new TreeMap<>();
        for (int bucket = 0; bucket < table.length; bucket++) {
            if (table[bucket] != null) {
                // A reader's edit may have made the chain a cycle.
                Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
                chains.put(bucket, Stream.iterate(table[bucket], Objects::nonNull, entry -> read(entry, "next"))
                        .takeWhile(seen::add).toList());
            }
        }
        return table.length + " buckets " + text.of(chains);
    }

    /// The flags that are set, and the queue.
    private String ofTransaction(Object transaction) {
        Stream<String> flags = Stream.of("open", "broken", "outdated").filter(flag -> (boolean) read(transaction, flag));
        return Stream.concat(flags, Stream.of(text.of(read(transaction, "queue"))))
                .collect(joining(", ", "Transaction(", ")"));
    }

    private static String slice(Object owner, String array, int start, String end) {
        byte[] bytes = (byte[]) read(owner, array);
        return latin1(ByteBuffer.wrap(bytes, start, Math.min(bytes.length, (int) read(owner, end)) - start));
    }
}
