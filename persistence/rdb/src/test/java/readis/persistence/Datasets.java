package readis.persistence;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import readis.protocol.Bytes;
import readis.storage.Conversation;
import readis.storage.Database;
import readis.storage.Value;
import readis.storage.hashes.HashValue;
import readis.storage.lists.ListValue;
import readis.storage.sets.SetValue;
import readis.storage.sortedsets.Ranks;
import readis.storage.sortedsets.SortedSet;
import readis.storage.streams.StreamContent;
import readis.storage.strings.StringValue;

/// A keyspace as text that a failure's report can show. Keys are named like `0:a`, and include the expired ones.
public final class Datasets {

    private static final int CONTEXT = 50;

    private Datasets() {
    }

    public static Map<String, String> of(Conversation server) {
        Map<String, String> dataset = new TreeMap<>();
        for (Database database : server.keyspace().databases()) {
            Map<Bytes, Value> values = new HashMap<>();
            database.forEach(values::put);
            values.forEach((key, value) ->
                    dataset.put(database.index() + ":" + key, describe(value, database.contents().deadline(key))));
        }
        return dataset;
    }

    /// The score -0 counts as 0: as in Redis, only a skip list keeps its sign.
    public static String describe(Value value, long deadline) {
        Collection<String> items = value instanceof SetValue || value instanceof HashValue ? new TreeSet<>()
                : new ArrayList<>();
        switch (value) {
            case StringValue string -> items.add(string.bytes().toLatin1());
            case ListValue list -> list.forEach(0, list.size(), false, element -> items.add(element.toLatin1()));
            case SetValue set -> set.forEach(member -> items.add(member.toLatin1()));
            case SortedSet set -> set.forEach(new Ranks(0, set.size()), false,
                    (member, score) -> items.add(member.toLatin1() + "=" + (score == 0 ? 0 : score)));
            case HashValue hash -> hash.forEachStored((field, content, fieldDeadline) ->
                    items.add(field.toLatin1() + "=" + content.toLatin1() + until(fieldDeadline)));
            default -> items.add(StreamContent.of(value).orElseThrow());
        }
        return value.type() + " " + items + until(deadline);
    }

    private static String until(long deadline) {
        return deadline == Value.NEVER ? "" : " until " + deadline;
    }

    /// Reports the first key that differs, and of a long value only the part around the first difference.
    public static void assertEqual(String place, Map<String, String> actual, Map<String, String> expected) {
        Set<String> keys = new TreeSet<>(expected.keySet());
        keys.addAll(actual.keySet());
        for (String key : keys) {
            String found = actual.getOrDefault(key, "no such key");
            String wanted = expected.getOrDefault(key, "no such key");
            if (!found.equals(wanted)) {
                int position = Arrays.mismatch(found.toCharArray(), wanted.toCharArray());
                throw new AssertionError("the key %s %s\nexpected: %s\n but was: %s"
                        .formatted(key, place, excerpt(wanted, position), excerpt(found, position)));
            }
        }
    }

    private static String excerpt(String text, int position) {
        int from = Math.max(0, position - CONTEXT);
        int to = Math.min(text.length(), position + CONTEXT);
        return (from > 0 ? "..." : "") + text.substring(from, to).replaceAll("[^ -~]", "?")
                + (to < text.length() ? "..." : "");
    }
}
