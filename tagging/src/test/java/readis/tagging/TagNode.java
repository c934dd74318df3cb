package readis.tagging;

import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Session;
import readis.storage.Conversation;
import readis.storage.Keyspace;
import readis.storage.Rooms;
import readis.storage.modules.ClusterView;
import readis.storage.modules.ModuleHarness;

/// One master of a cluster without servers. Its messages wait in an inbox until the test delivers them.
final class TagNode implements ModuleHarness {

    final Tagging module = new Tagging();
    final Session client = new Session(2, true);
    final Queue<Bytes> inbox = new ArrayDeque<>();
    final List<Reply> replies = new ArrayList<>();
    final String id;
    boolean isPaused;
    boolean isReplica;
    boolean isReachable = true;
    boolean hasSlots = true;
    Optional<Reply.Error> refusal = Optional.empty();
    private final List<TagNode> nodes;
    final Conversation storage = new Conversation(Rooms.STORAGE);

    private TagNode(List<TagNode> nodes) {
        this.nodes = nodes;
        id = "node" + nodes.size();
        module.load(this, List.of());
        storage.table().add("tagging", module.commands(), handler -> handler);
    }

    static List<TagNode> clusterOf(int size) {
        List<TagNode> nodes = new ArrayList<>();
        while (nodes.size() < size) {
            nodes.add(new TagNode(nodes));
        }
        return nodes;
    }

    Reply ask(String line) {
        return run(client, Request.of(line.split(" ")));
    }

    List<String> keys() {
        return TaggedScenario.bulks(ask("KEYS *"));
    }

    void deliver() {
        Optional.ofNullable(inbox.poll()).ifPresent(module::received);
        module.beforeSleep();
    }

    /// Delivers messages until none is left.
    void settleCluster() {
        do {
            nodes.forEach(TagNode::deliver);
        } while (nodes.stream().anyMatch(node -> !node.inbox.isEmpty()));
    }

    /// Like MIGRATE.
    void move(String key, TagNode target) {
        target.ask("SET " + key + " v");
        module.saved(keyspace().of(client).contents(), Bytes.of(key)).forEach(tags -> target.run(target.client, tags));
        ask("DEL " + key);
    }

    void timeOut() {
        module.timeoutReply(client).ifPresent(reply -> unblock(client, reply));
    }

    @Override
    public Reply run(Session session, Request request) {
        return new TaggingHarness(keyspace(), clock(), storage.table(), List.of(), List.of()).run(session, request);
    }

    @Override
    public Optional<ClusterView> cluster() {
        return nodes.size() == 1 ? Optional.empty() : Optional.of(new ClusterView(id, nodes.stream()
                .filter(node -> node != this)
                .map(node -> new ClusterView.Master(node.id, "host:1", node.hasSlots, node.isReachable)).toList(), 1000));
    }

    @Override
    public void sendToNode(String target, Bytes message) {
        nodes.stream().filter(node -> node.id.equals(target) && node.isReachable).forEach(node -> node.inbox.add(message));
    }

    @Override
    public void send(Collection<Session> clients, Reply message) {
        replies.add(message);
    }

    @Override
    public Keyspace keyspace() {
        return storage.keyspace();
    }

    @Override
    public InstantSource clock() {
        return storage.clock();
    }

    @Override
    public Optional<Reply.Error> refusal(Request request) {
        return refusal;
    }

    @Override
    public boolean isPaused() {
        return isPaused;
    }

    @Override
    public boolean isReplaying() {
        return isReplica;
    }
}
