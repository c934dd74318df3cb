package readis.sentinel;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import readis.sentinel.FailoverState.Electing;
import readis.sentinel.FailoverState.Idle;
import readis.sentinel.FailoverState.SelectingReplica;

/// A breadth-first model checker for the election, running the real classes: voters x, y and z, of which x and y may
/// become candidates, two epochs, and at most one crash.
///
/// The network is the set of all messages sent so far. Any of them can be delivered at any time, repeatedly or never, which
/// covers every order, duplication and loss. A sentinel cannot be copied, so a [Local] state keeps the inputs that produce
/// it, and each distinct transition is computed once by replaying them.
final class ElectionExplorer {

    private static final List<String> VOTERS = List.of("x", "y", "z");
    private static final int EPOCHS = 2;

    private sealed interface Input {
    }

    /// `RAISE_EPOCH` stands for an election for another master.
    private enum Move implements Input { START, COUNT_VOTES, GIVE_UP, RAISE_EPOCH, CRASH }

    /// Something that has happened and stays true.
    private sealed interface Fact {
    }

    private record Requested(String candidate, long epoch) implements Fact, Input {
    }

    private record Voted(String voter, String candidate, long epoch) implements Fact, Input {
    }

    private record Leads(String leader, long epoch) implements Fact {
    }

    /// One state of one sentinel. Equal states share an instance.
    private static final class Local {

        final String host;
        final List<Input> history;
        final Map<Input, Transition> transitions = new HashMap<>();

        Local(String host, List<Input> history) {
            this.host = host;
            this.history = history;
        }
    }

    private record Transition(Local next, long newFacts) {
    }

    /// @param facts a bit for each element of [ElectionExplorer#allFacts]
    private record Global(List<Local> sentinels, long facts, boolean hasCrashed) {
    }

    private record Step(Global from, String host, Input input) {
    }

    private final List<Fact> allFacts = new ArrayList<>();
    /// By the bits of their facts, which many states share.
    private final Map<Long, List<Input>> messages = new HashMap<>();
    private final Map<String, Local> locals = new HashMap<>();
    private final Map<Global, Optional<Step>> reached = new HashMap<>();
    private final Deque<Global> frontier = new ArrayDeque<>();

    /// Returns the number of reachable states.
    ///
    /// @throws AssertionError with a shortest trace if one of them is unsafe
    int explore() {
        visit(new Global(VOTERS.stream().map(host -> new Local(host, List.of())).toList(), 0, false), Optional.empty());
        while (!frontier.isEmpty()) {
            Global state = frontier.remove();
            messages.computeIfAbsent(state.facts(), _ -> checkedMessages(state)).forEach(message -> offer(state, message));
            Stream.of(Move.values()).filter(move -> move != Move.CRASH || !state.hasCrashed())
                    .forEach(move -> offer(state, move));
        }
        return reached.size();
    }

    /// The messages among the facts of `state`, which must be safe.
    private List<Input> checkedMessages(Global state) {
        List<Fact> facts = IntStream.range(0, allFacts.size()).filter(bit -> (state.facts() >> bit & 1) == 1)
                .mapToObj(allFacts::get).toList();
        if (facts.stream().anyMatch(fact -> isViolation(fact, facts))) {
            throw new AssertionError("unsafe: " + facts + " after" + trace(state));
        }
        return facts.stream().filter(Input.class::isInstance).map(Input.class::cast).toList();
    }

    /// How many different pairs of leader and epoch occurred.
    long victories() {
        return allFacts.stream().filter(Leads.class::isInstance).count();
    }

    private static boolean isViolation(Fact fact, List<Fact> facts) {
        return switch (fact) {
            case Requested _ -> false;
            case Voted(String voter, String candidate, long epoch) ->
                    facts.contains(new Voted(voter, rival(candidate), epoch));
            case Leads(String leader, long epoch) -> facts.contains(new Leads(rival(leader), epoch))
                    || VOTERS.stream().filter(voter -> facts.contains(new Voted(voter, leader, epoch))).count() < 2;
        };
    }

    private static String rival(String candidate) {
        return candidate.equals("x") ? "y" : "x";
    }

    private String trace(Global state) {
        return reached.get(state).map(step -> trace(step.from()) + "\n  " + step.host() + ": " + step.input()).orElse("");
    }

    /// Visits the states in which one of the sentinels has handled `input`.
    private void offer(Global state, Input input) {
        for (Local local : state.sentinels()) {
            Transition transition = local.transitions.computeIfAbsent(input, _ -> replay(local, input));
            long facts = state.facts() | transition.newFacts();
            if (transition.next() != local || facts != state.facts()) {
                List<Local> next = new ArrayList<>(state.sentinels());
                next.set(next.indexOf(local), transition.next());
                visit(new Global(next, facts, state.hasCrashed() || input == Move.CRASH),
                        Optional.of(new Step(state, local.host, input)));
            }
        }
    }

    private void visit(Global state, Optional<Step> step) {
        if (reached.putIfAbsent(state, step) == null) {
            frontier.add(state);
        }
    }

    private Transition replay(Local local, Input input) {
        List<String> peers = VOTERS.stream().filter(host -> !host.equals(local.host)).toList();
        ScriptedSentinel sentinel = new ScriptedSentinel(1, "myid " + ScriptedSentinel.id(local.host),
                ScriptedSentinel.peer(peers.get(0)), ScriptedSentinel.peer(peers.get(1)));
        connect(sentinel);
        local.history.forEach(earlier -> apply(sentinel, local.host, earlier));
        sentinel.actions.clear();
        apply(sentinel, local.host, input);
        MonitoredMaster master = sentinel.master();
        String fingerprint = List.of(sentinel.process.file(), sentinel.node().state().durable.currentEpoch(),
                master.durable.vote(), master.failover.state(), master.sentinels().stream().map(peer -> peer.vote).toList())
                .toString();
        Local next = locals.computeIfAbsent(fingerprint,
                _ -> new Local(local.host, Stream.concat(local.history.stream(), Stream.of(input)).toList()));
        return new Transition(next, observe(sentinel, local.host));
    }

    private static void connect(ScriptedSentinel sentinel) {
        sentinel.pass(ScriptedSentinel.TICK);
        sentinel.master().isSubjectivelyDown = true;
    }

    /// Does nothing if the input cannot occur at this sentinel in its current state.
    private static void apply(ScriptedSentinel sentinel, String host, Input input) {
        MonitoredMaster master = sentinel.master();
        SentinelNode node = sentinel.node();
        boolean isElecting = master.failover.state() instanceof Electing;
        boolean mayStart = !host.equals("z") && !master.failover.isInProgress()
                && node.state().durable.currentEpoch() < EPOCHS;
        switch (input) {
            case Requested(String candidate, long epoch) when !candidate.equals(host) ->
                    sentinel.run("SENTINEL is-master-down-by-addr a 6379 " + epoch + " " + ScriptedSentinel.id(candidate));
            case Voted(String voter, String candidate, long epoch) when isElecting && !voter.equals(host) -> {
                sentinel.stub(voter).answers(true, ScriptedSentinel.id(candidate), epoch);
                new DownDetector(node.state()).askPeersNow(master);
                sentinel.settle();
                sentinel.stub(voter).replies.remove("SENTINEL");
            }
            case Move move when move == Move.START && mayStart -> node.failover().start(master);
            case Move move when move == Move.COUNT_VOTES && isElecting -> node.failover().advance(master);
            case Move.GIVE_UP -> master.failover.enter(new Idle(), sentinel.now);
            case Move.RAISE_EPOCH -> sentinel.hello(rival(host), EPOCHS, "a", 0);
            case Move.CRASH -> {
                sentinel.restart();
                connect(sentinel);
            }
            default -> { }
        }
        sentinel.settle();
    }

    private long observe(ScriptedSentinel sentinel, String host) {
        long facts = 0;
        for (SentinelAction.Send send : sentinel.actions(SentinelAction.Send.class)) {
            if (send.request().name().equalsIgnoreCase("sentinel")) {
                facts |= bit(new Requested(host, Long.parseLong(send.request().word(4).toString())));
            }
        }
        Vote vote = sentinel.master().durable.vote();
        if (vote.hasCandidate()) {
            facts |= bit(new Voted(host, vote.candidate().substring(0, 1), vote.epoch()));
        }
        if (sentinel.master().failover.state() instanceof SelectingReplica(long epoch)) {
            facts |= bit(new Leads(host, epoch));
        }
        return facts;
    }

    private long bit(Fact fact) {
        if (!allFacts.contains(fact)) {
            allFacts.add(fact);
        }
        return 1L << allFacts.indexOf(fact);
    }
}
