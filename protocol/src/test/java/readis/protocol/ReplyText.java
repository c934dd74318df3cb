package readis.protocol;

import java.util.List;
import java.util.stream.Collectors;

/// A reply on one line, for comparing nested replies in tests: `[{key=a count=2}]`. The RESP types are not shown.
public final class ReplyText {

    private ReplyText() {
    }

    public static String of(Reply reply) {
        return switch (reply) {
            case Reply.Simple(Bytes text) -> text.toString();
            case Reply.Error(Bytes text) -> text.toString();
            case Reply.Bulk(Bytes text) -> text.toString();
            case Reply.Verbatim verbatim -> verbatim.text().toString();
            case Reply.Int(long number) -> String.valueOf(number);
            case Reply.Double(double number) -> String.valueOf(number);
            case Reply.Set(List<Reply> items) -> of(new Reply.Array(items));
            case Reply.Array array -> array.items().stream().map(ReplyText::of).collect(Collectors.joining(" ", "[", "]"));
            case Reply.Map map -> map.entries().stream().map(entry -> of(entry.key()) + "=" + of(entry.value()))
                    .collect(Collectors.joining(" ", "{", "}"));
            default -> reply.toString();
        };
    }
}
