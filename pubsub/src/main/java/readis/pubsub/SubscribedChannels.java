package readis.pubsub;

import java.util.HashSet;
import java.util.Set;
import readis.protocol.Bytes;
import readis.protocol.command.Session;

/// A client's subscriptions, for rechecking its permissions.
///
/// @param names of channels, shard channels included
/// @param patterns of channels
public record SubscribedChannels(Set<Bytes> names, Set<Bytes> patterns) {

    public static SubscribedChannels of(Session session) {
        Subscriptions subscriptions = Subscriptions.of(session);
        Set<Bytes> names = new HashSet<>(subscriptions.to(Subject.CHANNEL));
        names.addAll(subscriptions.to(Subject.SHARD));
        return new SubscribedChannels(names, subscriptions.to(Subject.PATTERN));
    }
}
