package readis.simulation;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import readis.server.config.ConfigurationException;
import readis.server.network.InMemoryLink;
import readis.server.process.Log;

/// Runs a [Script] on production servers in the calling thread. The same script gives the same [Run].
public final class Simulation {

    private static final long UNTIL_MS = 5000;

    private final World world;
    private final Deployment deployment;

    /// The node that scripts call `it`.
    private String subject;

    private Simulation(Script script) {
        world = new World(script);
        deployment = new Deployment(world);
        subject = script.first().getFirst();
    }

    /// Plays the script, heals all faults and waits for recovery.
    ///
    /// @throws IllegalArgumentException if the server rejects a `config` line
    public static Run run(Script script) {
        Simulation simulation = new Simulation(script);
        World world = simulation.world;
        try {
            Log.capture(world::logged, simulation::play);
        } catch (RuntimeException thrown) {
            if (world.nodes.isEmpty() && thrown instanceof ConfigurationException) {
                throw new IllegalArgumentException(thrown.getMessage(), thrown);
            }
            simulation.failed(thrown);
        }
        return new Run(script, List.copyOf(world.events), world.violation(), world.now());
    }

    /// A rewrite syncs the previous AOF increment in the background, as in Redis, so a power failure can tear that file.
    private void failed(RuntimeException thrown) {
        if (String.valueOf(thrown.getMessage()).contains("the truncated file is not the last file")
                && !world.script.settings().contains("appendfsync always")) {
            world.record(Run.Kind.ABANDONED, "", "the run ends early: an older AOF increment is torn and needs repair");
        } else {
            world.violate("exception: " + thrown + " at " + Stream.of(thrown.getStackTrace()).limit(3).toList());
        }
    }

    private void play() {
        deployment.start();
        for (String step : Stream.concat(world.script.steps().stream(), Stream.of("heal")).toList()) {
            if (world.violation().isPresent()) {
                return;
            }
            apply(step, List.of(step.split(" ")));
        }
        deployment.checkRecovery();
    }

    private void apply(String step, List<String> words) {
        String verb = words.getFirst();
        String rest = step.substring(verb.length()).strip();
        if (verb.endsWith(">")) {
            command(node(verb.replace(">", "")), rest);
            return;
        }
        world.record(Run.Kind.STEP, "", verb.equals("until") ? step
                : words.stream().map(this::resolve).collect(Collectors.joining(" ")));
        switch (verb) {
            case "wait" -> world.runFor(millis(rest));
            case "until" -> until(rest);
            case "load" -> Stream.of("list0", "list0", "string0", "string1")
                    .forEach(key -> world.workloads.add(new Workload(world, world.workloads.size() + "-", key)));
            case "heal" -> heal();
            case "partition" -> partition(words);
            case "migrate" -> world.record(Run.Kind.REPLY, resolve(words.get(2)),
                    deployment.migrate(words.get(1), node(words.get(2))));
            default -> fault(verb, node(words.get(1)), words.getLast());
        }
    }

    private void command(Node node, String command) {
        subject = node.name;
        world.record(Run.Kind.STEP, node.name, node.name + "> " + command);
        if (command.matches("(?i)(REPLICAOF|SLAVEOF|SHUTDOWN|FLUSH|FAILOVER .*FORCE|CLUSTER FAILOVER .).*")) {
            world.risk(node.name, "the script ran " + command);
        }
        world.record(Run.Kind.REPLY, node.name, world.call(node, command));
    }

    private void fault(String verb, Node node, String argument) {
        Stream<InMemoryLink> outbound = world.nodes.stream().map(other -> link(node, other));
        switch (verb) {
            case "cut" -> link(node, node(argument)).cut();
            case "delay" -> outbound.forEach(link -> link.delay(millis(argument)));
            case "throttle" -> outbound.forEach(link -> link.throttle(Integer.parseInt(argument)));
            case "reset" -> outbound.forEach(link -> link.resetAfter(Integer.parseInt(argument)));
            case "pause", "resume" -> node.server().pause(verb.equals("pause"));
            case "restart" -> node.restart();
            case "crash", "kill" -> stop(node, verb.equals("crash"));
            default -> throw new IllegalArgumentException("unknown step " + verb);
        }
    }

    private void stop(Node node, boolean losesPower) {
        List<String> settings = world.script.settings();
        if (!settings.contains("appendonly yes")) {
            world.risk(node.name, "it restarted without an AOF");
        } else if (!settings.contains("appendfsync always")) {
            world.risk(node.name, "it restarted, and only appendfsync always syncs before the reply");
        }
        if (losesPower) {
            node.crash(world.random);
        } else {
            node.server().kill();
        }
        world.state(node, "down");
    }

    private void until(String text) {
        long deadline = world.now() + UNTIL_MS;
        while (world.now() < deadline && world.violation().isEmpty()) {
            int seen = world.events.size();
            world.runFor(1);
            for (Run.Event event : world.events.subList(seen, world.events.size())) {
                if (!event.node().isEmpty() && event.text().contains(text)) {
                    subject = event.node();
                    return;
                }
            }
        }
        world.record(Run.Kind.REPLY, "", "not seen within " + UNTIL_MS / 1000 + " s");
    }

    private void partition(List<String> words) {
        int bar = words.indexOf("|");
        for (String left : words.subList(1, bar)) {
            for (String right : words.subList(bar + 1, words.size())) {
                link(node(left), node(right)).cut();
                link(node(right), node(left)).cut();
            }
        }
    }

    private void heal() {
        world.servers.network().heal();
        for (Node node : world.nodes) {
            node.server().pause(false);
            node.restart();
        }
    }

    private InMemoryLink link(Node from, Node to) {
        return world.servers.network().link(from.address, to.address);
    }

    private String resolve(String word) {
        return switch (word) {
            case "it" -> subject;
            case "master" -> world.nodes.stream().filter(Node::isMaster).findFirst().orElse(world.nodes.getFirst()).name;
            default -> word;
        };
    }

    private Node node(String word) {
        return world.nodes.stream().filter(node -> node.name.equals(resolve(word))).findFirst().orElseThrow();
    }

    private static long millis(String time) {
        return Long.parseLong(time.replaceAll("\\D", "")) * (time.endsWith("ms") ? 1 : 1000);
    }
}
