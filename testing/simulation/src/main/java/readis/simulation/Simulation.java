package readis.simulation;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import readis.protocol.Reply;
import readis.server.process.Log;

/// Runs a [Script] on production servers in the calling thread. The same script gives the same [Run] (law SIM-1).
public final class Simulation {

    private static final long UNTIL_MS = 5000;

    /// Any other command of a script may change any key.
    private static final String CHANGES_NO_KEY = "PING|SAVE|BGSAVE|BGREWRITEAOF|DEBUG RELOAD|(CONFIG|CLIENT) .*";

    private final World world;
    private final Faults faults;
    private final Resharding resharding;
    private final Liveness liveness;

    /// The node that scripts call `it`.
    private String subject;
    private String lastReply = "";
    private int disturbances;

    private Simulation(Script script, boolean isTracing) {
        world = new World(script, isTracing);
        faults = new Faults(world);
        resharding = new Resharding(world);
        liveness = new Liveness(world, resharding);
        subject = script.first().getFirst();
    }

    /// Plays the script, heals all faults and waits for recovery.
    ///
    /// @throws IllegalArgumentException if the server rejects a `config` line
    public static Run run(Script script) {
        return new Simulation(script, true).run();
    }

    /// The same run, but faster, because it omits most messages and states from the events.
    public static Run check(Script script) {
        return new Simulation(script, false).run();
    }

    private Run run() {
        try {
            Log.capture(world::logged, this::play);
        } catch (RuntimeException thrown) {
            if (thrown instanceof RejectedSetting) {
                throw thrown;
            }
            world.violate("exception: " + StackTraces.of(thrown));
        }
        List<Run.Event> events = world.trace.map(Trace::complete).orElse(world.events);
        return new Run(world.script, List.copyOf(events), world.violation(), world.now(), world.history.appendCounts());
    }

    private void play() {
        new Deployment(world, liveness).start();
        for (String step : Stream.concat(world.script.steps().stream(), Stream.of("heal")).toList()) {
            if (world.violation().isPresent()) {
                return;
            }
            apply(step, List.of(step.split(" ")));
        }
        liveness.checkRecovery();
    }

    private void apply(String step, List<String> words) {
        String verb = words.getFirst();
        String rest = step.substring(verb.length()).strip();
        disturbances += Faults.isHarmless(words) ? 0 : 1;
        switch (verb) {
            case "wait" -> narrate(step, () -> world.runFor(Faults.millis(rest)));
            case "until" -> narrate(step, () -> until(rest));
            case "expect" -> narrate(step, () -> expect(rest));
            case "load" -> narrate(step, world.workload::start);
            case "heal" -> narrate(step, faults::heal);
            case "migrate" -> migrate(words.get(1), world.node(resolve(words.get(2))));
            case "drill" -> narrate(step, () -> drill(words));
            case String prompt when prompt.endsWith(">") -> command(world.node(resolve(prompt.replace(">", ""))), rest);
            default -> faults.inject(words.stream().map(this::resolve).toList());
        }
    }

    private void narrate(String step, Runnable action) {
        world.record(Run.Kind.STEP, "", step);
        action.run();
    }

    private void reply(String node, String text) {
        world.trace.ifPresent(Trace::readValues);
        lastReply = text;
        world.record(Run.Kind.REPLY, node, text);
    }

    private void migrate(String key, Node target) {
        narrate("migrate " + key + " " + target.name, () -> reply(target.name, resharding.migrate(key, target)));
    }

    private void drill(List<String> words) {
        faults.heal();
        liveness.awaitRecovery();
        if (world.violation().isEmpty()) {
            Drills drills = new Drills(world, liveness, resharding, this::command);
            Node node = world.node(resolve(words.getLast()));
            reply("", words.get(1).equals("migrate") ? drills.migrate(words.get(2), node) : drills.failover(node));
        }
    }

    /// Sends a command, and tells the checkers what it promises or permits.
    private void command(Node node, String typed) {
        String command = NodeArguments.resolve(typed, word -> world.find(resolve(word)));
        subject = node.name;
        world.record(Run.Kind.STEP, node.name, node.name + "> " + typed);
        String upper = command.toUpperCase(Locale.ROOT);
        if (upper.matches("(CLUSTER +)?FAILOVER.*")) {
            world.lineage.expectSafeHandover(node.monitor.shard(), !upper.matches(".*(FORCE|TAKEOVER|ABORT).*"));
        }
        if (upper.matches("SENTINEL +FAILOVER .*|CLUSTER +(FAILOVER +TAKEOVER|RESET.*)")) {
            world.elections.force(node.name);
        }
        Consumer<List<Reply>> done =
                node.monitor.keys.using(upper.matches(CHANGES_NO_KEY) ? List.of() : List.of(KeyUses.ALL), _ -> { });
        Reply reply = upper.startsWith("FLUSH") ? flush(node, command) : node.monitor.scriptedWrites.send(command);
        done.accept(List.of(reply));
        reply(node.name, Client.text(reply));
        if (upper.equals("CLUSTER FAILOVER") && lastReply.equals("OK")) {
            liveness.expectHandover(node, () -> disturbances == 1);
        }
    }

    /// A flush that got no reply may still run at any time.
    private Reply flush(Node node, String command) {
        History.Flush flush = world.history.flushing(node.monitor.shard());
        Reply reply = world.send(node, command);
        if (reply instanceof Reply.Error && !Client.isAborted(reply)) {
            world.history.refused(flush);
        } else if (!node.isUp() || !Client.isAborted(reply)) {
            flush.end = world.now();
        }
        return reply;
    }

    private void expect(String text) {
        if (!lastReply.contains(text)) {
            world.violate("expect: '" + text + "' is not in the reply: " + lastReply);
        }
    }

    private void until(String text) {
        boolean wasTracing = world.isTracing;
        world.isTracing = true;
        long deadline = world.now() + UNTIL_MS;
        Optional<Run.Event> found = Optional.empty();
        while (found.isEmpty() && world.now() < deadline && world.violation().isEmpty()) {
            int seen = world.events.size();
            world.runFor(1);
            found = world.events.subList(seen, world.events.size()).stream().filter(event -> !event.node().isEmpty()
                    && event.kind() != Run.Kind.STATE && event.text().contains(text)).findFirst();
        }
        world.isTracing = wasTracing;
        found.ifPresentOrElse(event -> {
            subject = event.node();
            lastReply = event.text();
        }, () -> reply("", "not seen within " + UNTIL_MS / 1000 + " s"));
    }

    private String resolve(String word) {
        Node master = world.masters().stream().findFirst().orElse(world.nodes.getFirst());
        return world.find(word).isPresent() ? word : switch (word) {
            case "it" -> subject;
            case "master" -> master.name;
            case "replica" -> world.nodes.stream()
                    .filter(node -> world.find(node.monitor.field("master_host")).equals(Optional.of(master)))
                    .findFirst().orElse(world.dataNodes().getLast()).name;
            default -> word;
        };
    }
}
