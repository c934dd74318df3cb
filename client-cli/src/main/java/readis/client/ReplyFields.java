package readis.client;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import readis.protocol.Bytes;
import readis.protocol.Reply;

/// The fields of a reply that is a map, or in RESP2 an array in which names and values alternate.
///
/// @param byName empty when the reply is neither
record ReplyFields(Map<String, Reply> byName) {

    static ReplyFields of(Reply reply) {
        Map<String, Reply> fields = new HashMap<>();
        if (reply instanceof Reply.Map(List<Reply.Entry> entries)) {
            entries.forEach(entry -> fields.put(text(entry.key()), entry.value()));
        } else {
            List<Reply> items = items(reply);
            for (int i = 0; i + 1 < items.size(); i += 2) {
                fields.put(text(items.get(i)), items.get(i + 1));
            }
        }
        return new ReplyFields(fields);
    }

    /// The items of an array; empty for other types.
    static List<Reply> items(Reply reply) {
        return reply instanceof Reply.Array(List<Reply> items) ? items : List.of();
    }

    private static String text(Reply reply) {
        return switch (reply) {
            case Reply.Bulk(Bytes text) -> text.toString();
            case Reply.Simple(Bytes text) -> text.toString();
            default -> "";
        };
    }

    boolean has(String name) {
        return byName.containsKey(name);
    }

    Reply value(String name) {
        return byName.getOrDefault(name, Reply.NULL);
    }

    String text(String name) {
        return text(value(name));
    }

    /// An integer field; 0 if it is not an integer.
    long number(String name) {
        return value(name) instanceof Reply.Int(long number) ? number : 0;
    }

    /// The items of a field, each with fields of its own.
    List<ReplyFields> steps(String name) {
        return items(value(name)).stream().map(ReplyFields::of).toList();
    }
}
