package readis.pubsub;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import readis.protocol.Bytes;
import readis.protocol.Glob;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.RespVersion;
import readis.protocol.command.Command;
import readis.protocol.command.Directive;
import readis.protocol.command.Gate;
import readis.protocol.command.InfoPage;
import readis.protocol.command.Post;
import readis.protocol.command.Session;
import readis.protocol.command.Subsystem;
import readis.storage.Effects;
import readis.storage.Keyspace;

/// The room of messages: who listens to what, and how a message finds them (Redis: `pubsub.c`).
///
/// A message is kept nowhere. It goes to those who listen at that moment, and is forgotten.
///
/// Owned by the command thread.
public final class PubSub implements Subsystem {

    /// Brings messages to the subscribers of other servers.
    @FunctionalInterface
    public interface Forwarding {

        /// @param isSharded whether the channel belongs to a shard
        void publish(boolean isSharded, Bytes channel, Bytes message);
    }

    private static final Set<String> ALLOWED = Set.of("subscribe", "unsubscribe", "psubscribe", "punsubscribe", "ssubscribe",
            "sunsubscribe", "ping", "quit", "reset");

    private final Post post;
    private final Map<Subject, Listeners> listeners = new EnumMap<>(Subject.class);
    private final KeyspaceNotifications notifications;
    private final Tracking tracking;
    private final Effects effects;
    private Optional<Forwarding> nodes = Optional.empty();

    /// Messages, also about what happens in `keyspace`.
    ///
    /// @param post the way out
    /// @param directory finds a client by its id
    /// @param inTransaction whether a client queues its commands
    public PubSub(Keyspace keyspace, Post post, LongFunction<Optional<Session>> directory,
            Predicate<Session> inTransaction) {
        this.post = post;
        this.effects = keyspace.effects();
        for (Subject subject : Subject.values()) {
            listeners.put(subject, new Listeners());
        }
        notifications = new KeyspaceNotifications(this);
        tracking = new Tracking(post, directory, inTransaction);
        keyspace.listen(notifications, notifications::listens);
        keyspace.listen(tracking, tracking::isInUse);
    }

    @Override
    public List<Command> commands() {
        return new PubSubCommands(this).rows();
    }

    @Override
    public List<Directive<?>> directives() {
        return List.of(notifications.classes(), tracking.limit());
    }

    /// Whether any client is subscribed.
    @Override
    public boolean isInUse() {
        return listeners.values().stream().anyMatch(kind -> !kind.topics().isEmpty());
    }

    /// The gate: who listens in RESP2 can only say what concerns listening, since the replies to anything else could not be
    /// told from messages.
    public Gate.Verdict check(Session session, Command command, Request request) {
        if (session.version() == RespVersion.RESP3 || !isListening(session) || ALLOWED.contains(command.fullName())) {
            return Gate.Verdict.PASS;
        }
        return new Gate.Verdict.Answer(Reply.error("ERR Can't execute '" + command.fullName()
                + "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context"));
    }

    /// Whether the client listens to anything.
    public boolean isListening(Session session) {
        return !Subscriptions.of(session).isEmpty();
    }

    /// How much the client listens to, as CLIENT LIST has it: `sub=1 psub=0 ssub=0`.
    public String describe(Session session) {
        Subscriptions subscriptions = Subscriptions.of(session);
        return "sub=" + subscriptions.to(Subject.CHANNEL).size() + " psub=" + subscriptions.to(Subject.PATTERN).size()
                + " ssub=" + subscriptions.to(Subject.SHARD).size();
    }

    /// How many bytes it takes to remember what the client is subscribed to and tracks.
    public long memory(Session session) {
        long memory = Subscriptions.of(session).memory();
        for (Bytes prefix : TrackingState.of(session).prefixes()) {
            memory += prefix.length();
        }
        return memory;
    }

    /// Who keeps copies of which keys.
    public Tracking tracking() {
        return tracking;
    }

    /// The subcommands of CLIENT that are about tracking.
    public List<Command> trackingCommands() {
        return new TrackingCommands(tracking).rows();
    }

    @Override
    public void beforeSleep() {
        tracking.broadcast();
    }

    @Override
    public void forget(Session session) {
        tracking.end(session);
        for (Subject subject : Subject.values()) {
            List.copyOf(Subscriptions.of(session).to(subject)).forEach(topic -> leave(session, subject, topic));
        }
    }

    @Override
    public void report(InfoPage page) {
        page.add("Stats", "pubsub_channels", to(Subject.CHANNEL).topics().size());
        page.add("Stats", "pubsub_patterns", to(Subject.PATTERN).topics().size());
        page.add("Stats", "pubsubshard_channels", to(Subject.SHARD).topics().size());
        tracking.report(page);
    }

    KeyspaceNotifications notifications() {
        return notifications;
    }

    Listeners to(Subject subject) {
        return listeners.get(subject);
    }

    /// From now on the client listens to `topic`; nothing happens when it already does.
    void join(Session session, Subject subject, Bytes topic) {
        if (Subscriptions.of(session).add(subject, topic)) {
            to(subject).add(topic, session);
        }
    }

    /// The client listens to `topic` no more.
    void leave(Session session, Subject subject, Bytes topic) {
        if (Subscriptions.of(session).remove(subject, topic)) {
            to(subject).remove(topic, session);
        }
    }

    /// Ends the subscriptions to those shard channels that `isLost` names: in a cluster another server has them now.
    public void endShardSubscriptions(Predicate<Bytes> isLost) {
        for (Bytes channel : to(Subject.SHARD).topics().stream().filter(isLost).toList()) {
            for (Session session : List.copyOf(to(Subject.SHARD).to(channel))) {
                leave(session, Subject.SHARD, channel);
                post.send(List.of(session), new Reply.Push(List.of(Subject.SHARD.left(), Reply.bulk(channel),
                        Reply.integer(Subscriptions.of(session).count(Subject.SHARD)))));
            }
        }
    }

    /// This server belongs to a cluster: its messages go to the other nodes, and replicas are among these.
    public void publishAlsoTo(Forwarding others) {
        nodes = Optional.of(others);
    }

    /// The request of `session` is a message, which the subscribers elsewhere get, too.
    void forward(Session session, Subject subject, Request request) {
        nodes.ifPresentOrElse(others -> others.publish(subject == Subject.SHARD, request.word(1), request.word(2)),
                () -> effects.repeatOnReplicas(session.database(), request));
    }

    /// Sends `message` to all who listen to `channel`, by its name or by a pattern; how many copies were sent.
    public long publish(Bytes channel, Bytes message) {
        long copies = send(Subject.CHANNEL, channel, message);
        for (Bytes pattern : to(Subject.PATTERN).topics()) {
            if (Glob.of(pattern).matches(channel)) {
                var matching = to(Subject.PATTERN).to(pattern);
                post.send(matching, new Reply.Push(List.of(Subject.PATTERN.message(), Reply.bulk(pattern),
                        Reply.bulk(channel), Reply.bulk(message))));
                copies += matching.size();
            }
        }
        return copies;
    }

    /// Sends `message` to all who listen to the shard channel; how many copies were sent.
    public long publishToShard(Bytes channel, Bytes message) {
        return send(Subject.SHARD, channel, message);
    }

    /// Sends `message` to all who listen to the channel of that kind; how many copies were sent.
    long send(Subject subject, Bytes channel, Bytes message) {
        var hearing = to(subject).to(channel);
        if (!hearing.isEmpty()) {
            post.send(hearing, new Reply.Push(List.of(subject.message(), Reply.bulk(channel), Reply.bulk(message))));
        }
        return hearing.size();
    }
}
