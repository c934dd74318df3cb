package readis.security;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.Reply;

/// The reply of ACL GETUSER. The root selector's fields are at the top level, and the others under `selectors`.
final class UserReply {

    private UserReply() {
    }

    static Reply of(User user) {
        UserRules rules = user.rules();
        List<Reply.Entry> fields = new ArrayList<>();
        fields.add(Reply.entry("flags", new Reply.Set(texts(rules.flags().stream()))));
        fields.add(Reply.entry("passwords", new Reply.Array(texts(rules.passwords().hashes().stream()))));
        fields.addAll(fields(rules.selectors().getFirst()));
        fields.add(Reply.entry("selectors", new Reply.Array(rules.selectors().stream().skip(1)
                .<Reply>map(selector -> new Reply.Map(fields(selector))).toList())));
        rules.ofModules().forEach((name, value) -> fields.add(Reply.entry(name, text(value))));
        return new Reply.Map(fields);
    }

    private static List<Reply.Entry> fields(Selector selector) {
        return List.of(
                Reply.entry("commands", text(selector.commands().toString())),
                Reply.entry("keys", text(selector.keys().toString())),
                Reply.entry("channels", text(selector.channels().toString())));
    }

    private static List<Reply> texts(Stream<String> texts) {
        return texts.map(UserReply::text).toList();
    }

    private static Reply text(String text) {
        return Reply.bulk(Bytes.ofLatin1(text));
    }
}
