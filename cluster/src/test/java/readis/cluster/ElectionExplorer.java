package readis.cluster;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import readis.cluster.ClusterMessage.Content;
import readis.cluster.ClusterMessage.Header;

/// A model checker for the real election code. It visits every state that the nodes of an [Election] can reach.
///
/// A step is one of: a candidate starts an election, a message is delivered, a node crashes and restarts from its file.
/// A sent message stays deliverable for ever, which covers every order, every loss and every duplicate. The messages are
/// vote requests, votes, and the PONG with a winner's claim. The node timeout is 0, so safety cannot rely on the cooldown.
///
/// A node cannot be copied. Its state is therefore kept as the events that led to it, and each transition of a node is
/// computed once by replaying them.
final class ElectionExplorer {

    private static final long FIRST_EPOCH = 4;
    /// Events other than these two are indexes into `messages`.
    private static final int CAMPAIGN = -1;
    private static final int CRASH = -2;

    /// The candidates are `d` and `e`, and the cluster is in epoch 3.
    ///
    /// @param forced the candidates that get CLUSTER FAILOVER FORCE; the others need a failed master
    record Election(Topology topology, List<String> forced, int epochs, int crashes) {

        @Override
        public String toString() {
            return "%s\nCLUSTER FAILOVER FORCE on: %s\nepochs: %s, crashes: %s"
                    .formatted(String.join("\n", topology.lines()), forced, epochs, crashes);
        }
    }

    /// A message without its gossip.
    record Message(String from, String to, MessageType type, Header header) {

        long epoch() {
            return type == MessageType.PONG ? header.configEpoch() : header.currentEpoch();
        }

        @Override
        public String toString() {
            return "%s of epoch %s from %s to %s".formatted(type, epoch(), from, to);
        }
    }

    /// One distinct state of one node. It is interned, so identity is equality.
    private static final class NodeState {

        private final String name;
        private final List<Integer> history;
        private final Map<Integer, Transition> transitions = new HashMap<>();

        private NodeState(String name, List<Integer> history) {
            this.name = name;
            this.history = history;
        }
    }

    private record Transition(NodeState next, BitSet sent) {
    }

    private record State(List<NodeState> nodes, BitSet sent, int crashesLeft) {
    }

    /// The step by which a state was first reached.
    private record Arrival(State previous, String name, int event) {
    }

    private final Election election;
    private final List<String> names;
    private final List<Message> messages = new ArrayList<>();
    private final Map<List<?>, NodeState> nodeStates = new HashMap<>();
    private final Map<State, Optional<Arrival>> visited = new HashMap<>();
    private final Queue<State> frontier = new ArrayDeque<>();

    ElectionExplorer(Election election) {
        this.election = election;
        names = election.topology().names();
    }

    /// Searches breadth first, and returns the number of states.
    ///
    /// @param violation is called with each distinct set of sent messages, so the first failure is a shortest one
    int explore(Function<List<Message>, Optional<String>> violation) {
        Set<BitSet> checked = new HashSet<>();
        List<NodeState> nodes = names.stream().map(name -> replay(name, List.of()).next()).toList();
        visit(new State(nodes, new BitSet(), election.crashes()), Optional.empty());
        while (!frontier.isEmpty()) {
            State state = frontier.remove();
            if (checked.add(state.sent())) {
                violation.apply(state.sent().stream().mapToObj(messages::get).toList()).ifPresent(text -> {
                    throw new AssertionError(stepsTo(state) + text);
                });
            }
            step(state, "d", CAMPAIGN);
            step(state, "e", CAMPAIGN);
            state.sent().stream().forEach(message -> step(state, messages.get(message).to(), message));
            if (state.crashesLeft() > 0) {
                names.forEach(name -> step(state, name, CRASH));
            }
        }
        return visited.size();
    }

    private String stepsTo(State state) {
        return visited.get(state).map(arrival -> stepsTo(arrival.previous()) + switch (arrival.event()) {
            case CAMPAIGN -> arrival.name() + " starts an election\n";
            case CRASH -> arrival.name() + " crashes and restarts\n";
            default -> messages.get(arrival.event()) + " arrives\n";
        }).orElse("");
    }

    private void visit(State state, Optional<Arrival> arrival) {
        if (visited.putIfAbsent(state, arrival) == null) {
            frontier.add(state);
        }
    }

    private void step(State state, String name, int event) {
        int index = names.indexOf(name);
        NodeState node = state.nodes().get(index);
        Transition transition = node.transitions.computeIfAbsent(event,
                _ -> replay(node.name, Stream.concat(node.history.stream(), Stream.of(event)).toList()));
        if (transition.next() == node && transition.sent().isEmpty()) {
            return;
        }
        List<NodeState> nodes = new ArrayList<>(state.nodes());
        nodes.set(index, transition.next());
        BitSet sent = (BitSet) state.sent().clone();
        sent.or(transition.sent());
        visit(new State(nodes, sent, state.crashesLeft() - (event == CRASH ? 1 : 0)),
                Optional.of(new Arrival(state, name, event)));
    }

    /// The state after these events, and what the last one sent.
    private Transition replay(String name, List<Integer> history) {
        ScriptedNode node = start(election.topology().file(name));
        for (int event : history) {
            node.sent.clear();
            switch (event) {
                case CRASH -> node = start(node.file);
                case CAMPAIGN -> campaign(node, election.forced().contains(name));
                default -> deliver(node, messages.get(event));
            }
        }
        BitSet sent = new BitSet();
        node.sent.stream().map(one -> new Message(name, one.to(), one.message().type(), one.message().header()))
                .filter(message -> message.type() == MessageType.PONG ? message.header().master().isEmpty()
                        : message.type() != MessageType.UPDATE).forEach(message -> sent.set(indexOf(message)));
        return new Transition(nodeStates.computeIfAbsent(fingerprint(node), _ -> new NodeState(name, history)), sent);
    }

    private static ScriptedNode start(String file) {
        return new ScriptedNode(file).set("node-timeout", 0);
    }

    private void campaign(ScriptedNode node, boolean isForced) {
        if (node.cluster.isReplica() && node.map.epochs().current() + 1 < FIRST_EPOCH + election.epochs()) {
            if (isForced) {
                node.cluster.bus().manualFailover().begin(true);
            }
            node.advance(5000);
            node.advance(isForced ? 0 : 1000);
        }
    }

    private static void deliver(ScriptedNode node, Message message) {
        Content body = node.from(message.from()).body(message.type());
        node.receive(node.link(message.from(), false),
                MessageEncoder.encode(new ClusterMessage(message.type(), message.header(), body)));
    }

    private int indexOf(Message message) {
        if (!messages.contains(message)) {
            messages.add(message);
        }
        return messages.indexOf(message);
    }

    /// All that an election depends on: the map in memory and on disk, and the votes collected.
    private static List<?> fingerprint(ScriptedNode node) {
        String votes = node.cluster.bus().election().state() instanceof ElectionState.Candidate candidate
                ? candidate.epoch() + " " + candidate.votes() : "";
        return List.of(Topology.durable(node.map), Topology.durable(node.file), votes,
                node.cluster.bus().manualFailover().isReady());
    }
}
