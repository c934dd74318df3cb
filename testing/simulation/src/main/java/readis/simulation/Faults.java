package readis.simulation;

import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import readis.server.network.InMemoryLink;

/// Injects and heals the faults of a script. None of them takes time.
record Faults(World world) {

    /// Delays up to this are below all timeouts.
    private static final long HARMLESS_DELAY_MS = 400;

    static long millis(String time) {
        return Long.parseLong(time.replaceAll("[ms]", "")) * (time.endsWith("ms") ? 1 : 1000);
    }

    /// Whether this step cannot make anything fail.
    static boolean isHarmless(List<String> words) {
        return switch (words.getFirst()) {
            case "load", "wait", "until", "expect" -> true;
            case "delay", "jitter" -> millis(words.getLast()) <= HARMLESS_DELAY_MS;
            default -> false;
        };
    }

    /// @param words a step with the real names of its nodes
    void inject(List<String> words) {
        if (words.getFirst().equals("in")) {
            world.after(millis(words.get(1)), () -> inject(words.subList(2, words.size())));
        } else if (words.getFirst().matches("crash|kill") && words.size() > 2) {
            world.node(words.get(1)).afterIo(Long.parseLong(words.getLast()), () -> inject(words.subList(0, 2)));
        } else {
            world.record(Run.Kind.STEP, "", String.join(" ", words));
            apply(words, world.node(words.get(1)), words.getLast());
        }
    }

    private void apply(List<String> words, Node node, String argument) {
        String verb = words.getFirst();
        Stream<InMemoryLink> outbound = world.nodes.stream().map(other -> link(node.name, other.name));
        switch (verb) {
            case "partition" -> partition(words);
            case "cut" -> link(node.name, argument).cut();
            case "delay" -> outbound.forEach(link -> link.delay(millis(argument)));
            case "jitter" -> outbound.forEach(link -> link.delay(upTo(millis(argument))));
            case "throttle" -> outbound.forEach(link -> link.throttle(Integer.parseInt(argument)));
            case "reset" -> outbound.forEach(link -> link.resetAfter(Integer.parseInt(argument)));
            case "unresolve" -> world.servers.network().removeName(Node.hostname(node.name));
            case "pause", "resume" -> node.server().pause(verb.equals("pause"));
            case "crash", "kill" -> node.stop(verb.equals("crash"));
            case "restart" -> node.start();
            case "skew" -> node.skewClock(millis(argument));
            case "slow" -> node.slowDisk(millis(argument));
            case "fill" -> node.fillDisk(words.size() > 2 ? FaultyDisk.Failing.FSYNCS : FaultyDisk.Failing.WRITES);
            default -> throw new IllegalArgumentException("unknown step " + verb);
        }
        if (verb.equals("pause") || verb.equals("skew")) {
            world.lineage.expectSafeHandover(node.monitor.shard(), false);
        }
    }

    private LongSupplier upTo(long millis) {
        return () -> world.random.nextLong(millis + 1);
    }

    private void partition(List<String> words) {
        int bar = words.indexOf("|");
        for (String left : words.subList(1, bar)) {
            for (String right : words.subList(bar + 1, words.size())) {
                if (!left.equals(right)) {
                    link(left, right).cut();
                    link(right, left).cut();
                }
            }
        }
    }

    private InMemoryLink link(String from, String to) {
        return world.servers.network().link(world.node(from).address, world.node(to).address);
    }

    void heal() {
        world.cancelTimers();
        world.servers.network().heal();
        world.nodes.forEach(node -> world.servers.network().name(Node.hostname(node.name), node.ip()));
        world.nodes.forEach(Node::heal);
    }
}
