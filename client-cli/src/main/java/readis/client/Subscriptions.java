package readis.client;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;

/// The subscriptions of one connection, inferred from the server's confirmations.
///
/// SUBSCRIBE and related commands get one confirmation per channel instead of one reply. UNSUBSCRIBE without arguments
/// gets one per current subscription, so a client must track them to know how many to read.
final class Subscriptions {

    private static final Set<String> MESSAGES = Set.of("message", "pmessage", "smessage");

    private final Set<Reply> channels = new HashSet<>();
    private final Set<Reply> patterns = new HashSet<>();
    private final Set<Reply> shardChannels = new HashSet<>();
    /// A confirmation begins with the name of its command.
    private final Map<String, Set<Reply>> byCommand = Map.of(
            "subscribe", channels, "unsubscribe", channels,
            "psubscribe", patterns, "punsubscribe", patterns,
            "ssubscribe", shardChannels, "sunsubscribe", shardChannels);

    boolean isEmpty() {
        return byCommand.values().stream().allMatch(Set::isEmpty);
    }

    void clear() {
        byCommand.values().forEach(Set::clear);
    }

    /// The number of replies to `request`, if it runs now and succeeds.
    int repliesTo(Request request) {
        String command = request.name().toLowerCase().toLatin1();
        if (!byCommand.containsKey(command)) {
            return 1;
        }
        return request.size() > 1 ? request.size() - 1 : Math.max(1, byCommand.get(command).size());
    }

    boolean confirms(Reply reply, Request request) {
        return isConfirmation(reply) && request.name().equalsIgnoreCase(kind(reply));
    }

    /// Whether `reply` has the shape of a message or a confirmation. So may the reply to an LRANGE.
    boolean looksLikePush(Reply reply) {
        return isConfirmation(reply) || MESSAGES.contains(kind(reply));
    }

    /// Applies a confirmation, and ignores any other push.
    void update(Reply push) {
        if (!isConfirmation(push)) {
            return;
        }
        Set<Reply> names = byCommand.get(kind(push));
        Reply name = items(push).get(1);
        if (kind(push).endsWith("unsubscribe")) {
            names.remove(name);
        } else {
            names.add(name);
        }
    }

    private boolean isConfirmation(Reply reply) {
        return items(reply).size() == 3 && byCommand.containsKey(kind(reply));
    }

    private static String kind(Reply reply) {
        List<Reply> items = items(reply);
        return !items.isEmpty() && items.getFirst() instanceof Reply.Bulk(Bytes kind) ? kind.toLatin1() : "";
    }

    private static List<Reply> items(Reply reply) {
        return switch (reply) {
            case Reply.Array(List<Reply> items) -> items;
            case Reply.Push(List<Reply> items) -> items;
            default -> List.of();
        };
    }
}
