package readis.judge;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import readis.judge.PowerPlan.Trigger;
import readis.judge.RepeatingClients.Kind;
import readis.simulation.Run;

/// Carries out the steps of a [Script]. The exercise's replays/README.md explains each.
final class Steps {

    private static final String NODE = "(n\\d|f\\d|leader|it|all)";
    private static final Predicate<String> IS_NODE = Pattern.compile(NODE).asMatchPredicate();
    private static final Pattern NOT_DIGITS = Pattern.compile("\\D");

    private record Form(String text, Pattern pattern, BiConsumer<Steps, List<String>> action) {
    }

    private static final List<Form> FORMS = List.of(
            form("wait TIME", (steps, words) -> steps.world.runFor(millis(words.get(1)))),
            form("until ack", (steps, _) -> steps.untilAcknowledged(Expectations.PROGRESS_MS)),
            form("until ack or TIME", (steps, words) -> steps.untilAcknowledged(millis(words.getLast()))),
            form("until COUNT messages",
                    (steps, words) -> steps.untilDelivered(count(words.get(1)), Expectations.PROGRESS_MS)),
            form("until COUNT messages or TIME",
                    (steps, words) -> steps.untilDelivered(count(words.get(1)), millis(words.getLast()))),
            form("until NODE sends", (steps, words) -> steps.untilSending(steps.nodes(words).getFirst())),
            form("until NODE accepts or TIME",
                    (steps, words) -> steps.untilAccepting(steps.nodes(words).getFirst(), millis(words.getLast()))),
            form("until NODES serves", (steps, words) -> steps.load.tryToWrite(steps.nodes(words))),
            form("clients write", (steps, _) -> steps.world.clients.load = List.of(Operation.Type.PUSH)),
            form("clients write and read", (steps, _) -> steps.world.clients.load =
                    List.of(Operation.Type.PUSH, Operation.Type.PUSH, Operation.Type.LENGTH, Operation.Type.LENGTH,
                            Operation.Type.RANGE)),
            form("clients stop", (steps, _) -> steps.world.clients.load = List.of()),
            form("write NODES COUNT", (steps, words) -> steps.send(Operation.Type.PUSH, words, count(words.getLast()))),
            form("read NODE", (steps, words) -> steps.send(Operation.Type.LENGTH, words, 1)),
            form("bulk COUNT", (steps, words) -> steps.load.bulk(count(words.get(1)))),
            form("bulk until NODES snapshots", (steps, words) -> steps.load.bulkUntilSnapshot(steps.nodes(words))),
            form("once NODES COUNT", (steps, words) -> IntStream.range(0, count(words.getLast()))
                    .forEach(_ -> steps.nodes(words).forEach(steps.world.repeatingClients::sendAny))),
            form("once small COUNT", (steps, words) -> steps.load.keepBusy(Kind.INCR, count(words.getLast()))),
            form("once large COUNT",
                    (steps, words) -> steps.load.keepBusy(Kind.LARGE_GETSET, count(words.getLast()))),
            form("connect GROUPS", Steps::connect),
            form("isolate NODE", (steps, words) -> steps.nodes(words.get(1)).forEach(steps::isolate)),
            form("cut NODE NODE", (steps, words) -> steps.nodes(words.get(1))
                    .forEach(from -> steps.nodes(words.get(2)).forEach(to -> steps.cut(from, to)))),
            form("disturb COUNT% TIME",
                    (steps, words) -> steps.world.network.disturb(count(words.get(1)), millis(words.get(2)))),
            form("replay", (steps, _) -> steps.world.network.replay()),
            form("release", (steps, _) -> steps.world.network.release()),
            form("replay replies to NODES", each(node -> node.world.network.replay(node, true))),
            form("replay requests to NODES", each(node -> node.world.network.replay(node, false))),
            form("crash NODES", each(Node::crash)),
            form("crash NODE after COUNT", crashAfter(Trigger.OPERATIONS)),
            form("crash NODE in append COUNT", crashAfter(Trigger.APPENDS)),
            form("crash NODE after snapshot and COUNT", crashAfter(Trigger.SNAPSHOT)),
            form("crash NODE after cleanup COUNT", crashAfter(Trigger.CLEANUPS)),
            form("crash NODES in recovery COUNT",
                    (steps, words) -> steps.nodes(words).forEach(node -> node.crashInRecovery(count(words.getLast())))),
            form("restart NODES", each(Node::start)),
            form("reboot NODES", each(Node::reboot)),
            form("flicker NODES", each(node -> node.power.flickers = true)),
            form("pause NODE", each(node -> node.isPaused = node.isUp())),
            form("resume NODE", each(node -> node.isPaused = false)),
            form("clock NODE COUNT%",
                    (steps, words) -> steps.nodes(words).forEach(node -> node.speed = count(words.getLast()))),
            form("clocks only NODES", (steps, words) -> steps.runOnlyClocksOf(steps.nodes(words))),
            form("heal", (steps, _) -> steps.heal()),
            form("expect progress", (steps, _) -> steps.expectations.progress().ifPresent(steps::rename)),
            form("expect redirects", (steps, _) -> steps.expectations.redirects()),
            form("expect replies", (steps, _) -> steps.expectations.replies()),
            form("expect session budget", (steps, _) -> steps.expectations.sessionBudget()),
            form("expect idle budget", (steps, _) -> steps.expectations.idleBudget()),
            form("expect write budget", (steps, _) -> steps.expectations.writeBudget()),
            form("expect read budget", (steps, _) -> steps.expectations.readBudget()),
            form("expect disk budget", (steps, _) -> steps.expectations.diskBudget()));

    private final World world;
    private final Expectations expectations;
    private final Load load;
    /// The nodes called `leader`, `f1`, `f2` and so on.
    private final List<Node> roles;
    private Node it;

    Steps(World world) {
        this.world = world;
        Requests requests = new Requests(world);
        expectations = new Expectations(world, requests);
        load = new Load(world, requests, expectations);
        roles = new ArrayList<>(world.nodes);
        it = roles.getFirst();
    }

    private static Form form(String text, BiConsumer<Steps, List<String>> action) {
        String regex = text.replace("GROUPS", "NODES( \\| NODES)*").replace("NODES", "NODE( NODE)*").replace("NODE", NODE)
                .replace("COUNT", "\\d{1,4}").replace("TIME", "(\\d{1,5}ms|\\d{1,2}s)");
        return new Form(text, Pattern.compile(regex), action);
    }

    private static BiConsumer<Steps, List<String>> each(Consumer<Node> action) {
        return (steps, words) -> steps.nodes(words).forEach(action);
    }

    private static BiConsumer<Steps, List<String>> crashAfter(Trigger trigger) {
        return (steps, words) -> steps.nodes(words.get(1)).forEach(node -> node.crashAfter(count(words.getLast()), trigger));
    }

    static List<String> forms() {
        return FORMS.stream().map(Form::text).toList();
    }

    static boolean isValid(String step, int size) {
        return formOf(step).isPresent() && Stream.of(step.split(" ")).filter(word -> word.matches("[nf]\\d"))
                .allMatch(word -> count(word) < size);
    }

    private static Optional<Form> formOf(String step) {
        return FORMS.stream().filter(form -> form.pattern().matcher(step).matches()).findFirst();
    }

    void take(String step) {
        List<String> words = List.of(step.split(" "));
        if (world.isTraced) {
            withRealNames(words).forEach(text -> world.trace(Run.Kind.STEP, "", () -> text));
        }
        formOf(step).orElseThrow().action().accept(this, words);
    }

    /// The viewer expects one node in each place of `cut`, `pause` and `resume`, so `all` can become several steps.
    private List<String> withRealNames(List<String> words) {
        List<String> texts = List.of(words.getFirst());
        for (String word : words.subList(1, words.size())) {
            List<String> names = IS_NODE.test(word) ? nodes(word).stream().map(Node::name).toList() : List.of(word);
            List<String> choices = words.getFirst().matches("cut|pause|resume") ? names : List.of(String.join(" ", names));
            texts = texts.stream().flatMap(text -> choices.stream().map(choice -> text + " " + choice)).toList();
        }
        return texts.stream().filter(text -> !text.matches("cut (\\w+) \\1")).toList();
    }

    /// All nodes that a step names.
    private List<Node> nodes(List<String> words) {
        return words.stream().filter(IS_NODE).flatMap(word -> nodes(word).stream()).toList();
    }

    private List<Node> nodes(String word) {
        return switch (word) {
            case "all" -> world.nodes;
            case "it" -> List.of(it);
            case "leader" -> List.of(roles.getFirst());
            default -> List.of((word.startsWith("f") ? roles : world.nodes).get(count(word)));
        };
    }

    /// The followers are numbered from the leader on, those that are up first.
    private void rename(Node leader) {
        Collections.copy(roles, world.nodes);
        Collections.rotate(roles, -leader.id);
        roles.sort((one, other) -> Boolean.compare(other.isUp(), one.isUp()));
    }

    private void untilAcknowledged(long millis) {
        long before = world.clients.acknowledgedWrites;
        world.runUntil(() -> world.clients.acknowledgedWrites > before, millis);
        it = world.nodes.get(world.clients.leader);
    }

    private void untilDelivered(int messages, long millis) {
        long goal = world.network.deliveredMessages + messages;
        world.runUntil(() -> world.network.deliveredMessages >= goal, millis);
        it = world.nodes.get(world.network.lastReceiver);
    }

    private void untilSending(Node node) {
        long before = node.unpromptedMessages;
        world.runUntil(() -> node.unpromptedMessages > before, Expectations.PROGRESS_MS);
    }

    /// A node that does not lead usually redirects at once, so this ends with the message that makes it the leader.
    private void untilAccepting(Node node, long millis) {
        long deadline = world.now() + millis;
        boolean hasReceived;
        do {
            long before = node.receivedMessages;
            hasReceived = world.runUntil(() -> node.receivedMessages > before, deadline - world.now());
        } while (hasReceived && world.clients.send(Operation.Type.PUSH, node).isRedirected);
    }

    private void runOnlyClocksOf(List<Node> nodes) {
        world.nodes.forEach(node -> node.speed = nodes.contains(node) ? Node.NORMAL_SPEED : 0);
    }

    private void send(Operation.Type type, List<String> words, int times) {
        for (int i = 0; i < times; i++) {
            nodes(words).forEach(node -> world.clients.send(type, node));
        }
    }

    private void connect(List<String> words) {
        world.network.archive.beginPartition();
        world.nodes.forEach(this::isolate);
        List<Node> group = new ArrayList<>();
        for (String word : words.subList(1, words.size())) {
            if (word.equals("|")) {
                group.clear();
            } else {
                group.addAll(nodes(word));
                group.forEach(from -> group.forEach(to -> world.network.link(from, to).heal()));
            }
        }
    }

    private void isolate(Node node) {
        for (Node other : world.nodes) {
            cut(node, other);
            cut(other, node);
        }
    }

    private void cut(Node from, Node to) {
        if (from.id != to.id) {
            world.network.link(from, to).cut();
        }
    }

    private void heal() {
        connect(List.of("connect", "all"));
        world.network.disturb(0, 0);
        world.nodes.forEach(Node::heal);
    }

    private static int count(String word) {
        return Integer.parseInt(NOT_DIGITS.matcher(word).replaceAll(""));
    }

    private static long millis(String word) {
        return count(word) * (word.endsWith("ms") ? 1L : 1000L);
    }
}
