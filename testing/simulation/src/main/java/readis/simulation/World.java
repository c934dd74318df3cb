package readis.simulation;

import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import readis.protocol.Reply;
import readis.server.InMemoryServers;
import readis.server.network.InMemoryNetwork.Segment;
import readis.server.process.ServerMode;

/// The nodes, clients and checkers of one run, and the loop that advances them a millisecond at a time.
final class World {

    private static final long REPLY_TIMEOUT_MS = 5000;

    final Script script;
    final InMemoryServers servers;
    final SplittableRandom random;
    final List<Node> nodes = new ArrayList<>();
    final List<Run.Event> events = new ArrayList<>();
    final Lineage lineage = new Lineage();
    final History history = new History(lineage, this::violate, this::record);
    final Datasets datasets = new Datasets(this);
    final Elections elections;
    final ClusterElections clusterElections = new ClusterElections(this);
    final SentinelElections sentinelElections = new SentinelElections(this);
    final Wire wire = new Wire(this);
    final Workload workload;
    /// Empty if the run is only checked.
    final Optional<Trace> trace;
    private final Map<InetAddress, Node> byAddress = new HashMap<>();
    private final NavigableMap<Long, List<Runnable>> timers = new TreeMap<>();
    private Optional<String> violation = Optional.empty();
    private long totalSkew;

    /// Whether messages and states are recorded. Nothing else depends on it.
    boolean isTracing;

    World(Script script, boolean isTracing) {
        this.script = script;
        this.isTracing = isTracing;
        trace = isTracing ? Optional.of(new Trace(this)) : Optional.empty();
        elections = new Elections(script.groups().size(), this::violate);
        workload = new Workload(this, Load.of(script));
        random = new SplittableRandom(script.seed()).split();
        servers = new InMemoryServers(random.nextLong());
        servers.network().tap(this::delivered);
        servers.network().onSend(this::sent);
        servers.beforeStep(this::step);
    }

    long now() {
        return servers.nanoTime() / 1_000_000;
    }

    void skewed(long millis) {
        totalSkew += Math.abs(millis);
    }

    boolean hasSkew() {
        return totalSkew > 0;
    }

    /// A Unix time that no node's clock has passed, even as seen by a key that has moved between two clocks.
    long latestClock() {
        return servers.millis() + totalSkew;
    }

    void add(String name, ServerMode mode, List<String> settings) {
        Node node = new Node(this, name, "192.0.2." + (nodes.size() + 1), mode, settings);
        nodes.add(node);
        byAddress.put(node.address, node);
        servers.network().name(Node.hostname(name), node.ip());
        node.start();
    }

    /// The node with this name, host name or IP address.
    Optional<Node> find(String word) {
        return nodes.stream().filter(node -> node.name.equals(word) || node.ip().equals(word)
                || Node.hostname(node.name).equals(word)).findFirst();
    }

    Node node(String word) {
        return find(word).orElseThrow();
    }

    List<Node> dataNodes() {
        return nodes.stream().filter(node -> !node.isSentinel()).toList();
    }

    List<Node> masters() {
        return nodes.stream().filter(Node::isMaster).toList();
    }

    boolean isCluster() {
        return script.scenario() == Scenario.CLUSTER;
    }

    /// The nodes that share a keyspace: a whole cluster, or each master with its replicas.
    List<List<Node>> groups() {
        return isCluster() ? List.of(nodes)
                : script.groups().stream().map(names -> names.stream().map(this::node).toList()).toList();
    }

    void record(Run.Kind kind, String node, String text) {
        events.add(new Run.Event(now(), kind, node, "", text));
    }

    void violate(String text) {
        if (violation.isEmpty()) {
            violation = Optional.of(text);
            record(Run.Kind.VIOLATION, "", text);
        }
    }

    Optional<String> violation() {
        return violation;
    }

    void logged(String format, Object[] values) {
        StringBuilder line = new StringBuilder();
        String[] parts = format.split("\\{}", values.length + 1);
        for (int i = 0; i <= values.length; i++) {
            Object value = i < values.length ? values[i] : "";
            line.append(i < parts.length ? parts[i] : " ")
                    .append(value instanceof RuntimeException bug ? StackTraces.of(bug) : value);
        }
        find(servers.running()).filter(Node::isUp).ifPresent(node -> node.monitor.logged(line.toString()));
    }

    private void sent(Segment segment) {
        Node from = byAddress.get(segment.from().getAddress());
        if (from != null) {
            Node to = byAddress.get(segment.to().getAddress());
            from.monitor.sent(segment::text, to == null);
            if (to != null) {
                wire.sent(from, to, segment);
                trace.ifPresent(recording -> recording.sent(from, to, segment));
            }
            from.didIo();
        }
    }

    private void delivered(Segment segment) {
        Node from = byAddress.get(segment.from().getAddress());
        Node to = byAddress.get(segment.to().getAddress());
        if (from != null && to != null) {
            wire.delivered(to, segment);
        }
        if (isTracing && from != null && to != null && to.isUp()) {
            events.add(Messages.describe(now(), from.name, to.name, segment.text()).sentAt(segment.sent()));
            trace.ifPresent(recording -> recording.arrived(segment));
        }
    }

    /// Runs `action` later, in the middle of whatever step is running then.
    void after(long millis, Runnable action) {
        timers.computeIfAbsent(now() + millis, _ -> new ArrayList<>()).add(action);
    }

    void cancelTimers() {
        timers.clear();
    }

    private void step() {
        while (!timers.isEmpty() && timers.firstKey() <= now()) {
            timers.pollFirstEntry().getValue().forEach(Runnable::run);
        }
        workload.poll();
        trace.ifPresent(Trace::readValues);
    }

    /// Runs until the condition holds, the time is up or a check fails, and returns whether the condition holds.
    boolean runUntil(BooleanSupplier condition, long millis, long period) {
        long deadline = now() + millis;
        while (!condition.getAsBoolean()) {
            if (now() >= deadline || violation.isPresent()) {
                return false;
            }
            servers.runFor(Duration.ofMillis(period));
        }
        return true;
    }

    void runFor(long millis) {
        runUntil(() -> false, millis, 1);
    }

    Reply send(Node node, String command) {
        List<Reply> replies = new ArrayList<>();
        node.console.send(replies::addAll, command);
        BooleanSupplier hasReplied = () -> {
            node.console.poll();
            return node.console.isIdle();
        };
        if (!runUntil(hasReplied, REPLY_TIMEOUT_MS, 1)) {
            node.console.abort("no reply within " + REPLY_TIMEOUT_MS / 1000 + " s");
        }
        return replies.getFirst();
    }

    String call(Node node, String command) {
        return Client.text(send(node, command));
    }
}
