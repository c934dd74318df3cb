package readis.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import readis.protocol.Reply;
import readis.server.InMemoryServers;
import readis.server.process.ServerMode;

/// The nodes, clients and checkers of one run, and the loop that advances them a millisecond at a time.
final class World {

    private static final int PROBE_PERIOD_MS = 100;

    final Script script;
    final InMemoryServers servers;
    final SplittableRandom random;
    final List<Node> nodes = new ArrayList<>();
    final List<Workload> workloads = new ArrayList<>();
    final List<Run.Event> events = new ArrayList<>();
    final History history = new History(this::violate, (node, text) -> record(Run.Kind.LOST, node, text));
    private final Safety safety = new Safety(this::violate);
    private final Map<String, String> names = new HashMap<>();
    private final Map<String, String> states = new HashMap<>();
    private Optional<String> violation = Optional.empty();
    private boolean isLoaded = true;

    World(Script script) {
        this.script = script;
        random = new SplittableRandom(script.seed()).split();
        servers = new InMemoryServers(random.nextLong());
        servers.network().tap(segment -> {
            String from = names.get(segment.from().getAddress().getHostAddress());
            String to = names.get(segment.to().getAddress().getHostAddress());
            if (from != null && to != null) {
                events.add(Messages.describe(now(), from, to, segment.text()));
            }
        });
    }

    long now() {
        return servers.nanoTime() / 1_000_000;
    }

    void start(String name, ServerMode mode, List<String> settings) {
        String ip = "192.0.2." + (nodes.size() + 1);
        names.put(ip, name);
        nodes.add(new Node(servers, name, ip, mode, settings));
    }

    List<Node> dataNodes() {
        return nodes.stream().filter(node -> node.mode != ServerMode.SENTINEL).toList();
    }

    void stopLoad() {
        isLoaded = false;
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

    void risk(String node, String reason) {
        history.allow(new History.Risk(node, now(), reason));
    }

    void logged(String format, Object[] values) {
        String line = format;
        for (Object value : values) {
            line = line.contains("{}") ? line.replaceFirst("\\{}", Matcher.quoteReplacement(String.valueOf(value)))
                    : line + " " + value;
        }
        String node = names.get(servers.running());
        boolean isFailover = line.startsWith("+promoted-slave") || line.startsWith("Failover election won");
        record(isFailover ? Run.Kind.FAILOVER : Run.Kind.LOG, node, line);
        safety.logged(node, line);
        if (isFailover || line.startsWith("+selected-slave") || (line.startsWith("Full resync") && !workloads.isEmpty())) {
            risk(node, "it took its data from another master");
        }
    }

    /// Runs until the condition holds, the time is up or a check fails, and returns whether the condition holds.
    boolean runUntil(BooleanSupplier condition, long millis) {
        long deadline = now() + millis;
        while (!condition.getAsBoolean()) {
            if (now() >= deadline || violation.isPresent()) {
                return false;
            }
            for (Node node : nodes) {
                if (now() % PROBE_PERIOD_MS == 0 && node.probe.isIdle()) {
                    probe(node);
                }
                node.probe.poll();
                node.console.poll();
            }
            workloads.forEach(workload -> workload.poll(isLoaded));
            servers.runFor(Duration.ofMillis(1));
        }
        return true;
    }

    void runFor(long millis) {
        runUntil(() -> false, millis);
    }

    String call(Node node, String command) {
        List<Reply> replies = new ArrayList<>();
        node.console.send(replies::add, command);
        if (!runUntil(node.console::isIdle, 5000)) {
            node.console.abort("no reply within 5 s");
        }
        return Client.text(replies.getFirst());
    }

    private void probe(Node node) {
        if (node.mode == ServerMode.SENTINEL) {
            state(node, "sentinel, epoch " + safety.epoch(node.name));
            return;
        }
        node.probe.send(reply -> observe(node, reply), "MULTI", "INFO replication",
                script.scenario() == Scenario.CLUSTER ? "CLUSTER INFO" : "PING", "DEBUG DIGEST", "EXEC");
    }

    private void observe(Node node, Reply reply) {
        if (!(reply instanceof Reply.Array(List<Reply> parts))) {
            node.observed("");
            state(node, "unavailable");
            return;
        }
        node.observed(Client.text(parts.get(0)) + Client.text(parts.get(1)));
        String epoch = node.field("cluster_my_epoch");
        state(node, (node.isMaster() ? "master" : "replica of " + names.getOrDefault(node.field("master_host"), "?"))
                + (epoch.isEmpty() ? "" : ", epoch " + epoch) + ", offset " + node.field("master_repl_offset"));
        // A master without a backlog does not count its writes, and a replica without a link may be between datasets.
        if (node.isMaster() ? node.field("repl_backlog_active").equals("1")
                : node.field("master_link_status").equals("up")) {
            safety.data(node.position(), Client.text(parts.get(2)));
        }
    }

    void state(Node node, String running) {
        String state = node.server().isDown() ? "down" : running;
        if (!state.equals(states.put(node.name, state))) {
            record(Run.Kind.STATE, node.name, state);
        }
    }
}
