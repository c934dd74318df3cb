package readis.storage.laws;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.protocol.command.CommandFlag.WRITE;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import readis.build.Profile;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.protocol.command.Argument;
import readis.protocol.command.Command;
import readis.protocol.command.CommandTable;
import readis.protocol.command.Directive;
import readis.seed.Seed;
import readis.storage.Conversation;
import readis.storage.Fixture;
import readis.storage.Rooms;
import readis.storage.Step;
import readis.storage.WorkloadSteps;
import readis.workload.Workload;

/// Runs random scenarios for each command whose handler is in the module under test, and has [CheckedKeyspace] check every
/// step. A failure names the command and the missing call, and shows the shrunk scenario.
///
/// It is a loop and not a jqwik property, because every command needs its own share of the tries.
public abstract class CommandLaws {

    private static final int SCENARIOS = Profile.current() == Profile.LONG ? 100 : 4;
    private static final int STEPS = 12;
    /// A write that seldom succeeds gets more scenarios, until it has changed data this often.
    private static final int MIN_CHANGES = 20;
    private static final int MAX_SCENARIOS = 100;

    /// The commands that scenarios may use.
    ///
    /// @param isCompact false asks for settings under which even small values have the large encodings
    protected Rooms commands(boolean isCompact) {
        return isCompact ? Rooms.STORAGE : (keyspace, clock) -> {
            Fixture.Rows rows = Fixture.current().rows(keyspace, clock);
            for (Directive<?> directive : rows.directives()) {
                if (directive.name().matches(".*-max-(.*entries|listpack-size)")) {
                    directive.set("2");
                }
            }
            return rows.commands();
        };
    }

    /// Stand-ins for commands of higher modules that occur in effects. PEXPIREAT and PERSIST are provided.
    protected Rooms replicaCommands() {
        return (_, _) -> List.of();
    }

    /// Rows in the notation of `domains.txt` that only this module's test needs.
    protected String domains() {
        return "";
    }

    /// The commands that, as in Redis, count as a change even if they store what the key already holds.
    protected Set<String> rewritingCommands() {
        return Set.of();
    }

    /// The commands that, as in Redis, may change a key without an event.
    protected Set<String> quietCommands() {
        return Set.of();
    }

    @Test
    @Law("STO-19")
    public void everyCommandKeepsTheLaws() {
        CommandTable table = new Conversation(commands(true)).table();
        Workload workload = replayable(WorkloadSteps.workload(table).with(domains()));
        List<Command> own = table.all().filter(CommandLaws::isOfThisModule).toList();
        assertThat(own).as("rows whose handler is in src/main/java of the working directory").isNotEmpty();
        own.forEach(CommandLaws::checkRow);
        Set<String> names = own.stream().map(Command::fullName).collect(Collectors.toSet());
        RandomGenerator random = Seed.random();
        // PFSELFTEST takes long and touches no data.
        own.stream().filter(command -> !command.name().equals("pfselftest"))
                .forEach(command -> checkScenarios(command, workload, names, random));
    }

    /// HGETEX is replayed as HPEXPIREAT, which only some modules have.
    private Workload replayable(Workload workload) {
        CommandTable replica = new Conversation(commands(true).and(replicaCommands())).table();
        return replica.named(Bytes.of("hpexpireat")).isPresent() ? workload
                : workload.without(command -> command.name().equals("hgetex"));
    }

    private static boolean isOfThisModule(Command command) {
        return command.handler().map(handler -> handler.getClass().getNestHost().getName().replace('.', '/'))
                .filter(type -> Files.exists(Path.of("src/main/java", type + ".java"))).isPresent();
    }

    private static void checkRow(Command command) {
        String name = CheckedKeyspace.nameOf(command);
        assertThat(command.summary()).withFailMessage("%s has no summary: add .summary(...) to its row", name).isNotBlank();
        if (hasKey(command.arguments())) {
            assertThat(command.keys()).withFailMessage(
                    "%s takes a key that ACL and cluster routing cannot find: add .keys(...) to its row", name).isNotEmpty();
        }
        if (!command.keys().isEmpty()) {
            assertThat(command.arguments()).withFailMessage(
                    "%s has keys but no arguments: add .syntax(...) to its row", name).isNotEmpty();
        }
        if (!command.group().matches("generic|server|connection")) {
            assertThat(command.categories()).withFailMessage(
                    "%s has only the ACL categories that its flags imply: add .categories(...) to its row", name)
                    .anyMatch(category -> !category.name().matches("READ|WRITE|FAST|SLOW|BLOCKING"));
        }
    }

    private static boolean hasKey(List<Argument> arguments) {
        return arguments.stream().anyMatch(argument -> argument.type() == Argument.Type.KEY || hasKey(argument.parts()));
    }

    private void checkScenarios(Command command, Workload workload, Set<String> own, RandomGenerator random) {
        int changes = 0;
        for (int i = 0; i < SCENARIOS || command.has(WRITE) && changes < MIN_CHANGES && i < MAX_SCENARIOS; i++) {
            boolean isCompact = random.nextBoolean();
            List<Step> scenario = scenario(command, workload, random);
            CheckedKeyspace keyspace = keyspace(isCompact, own);
            keyspace.firstViolation(scenario).ifPresent(violation -> {
                throw shrunkFailure(scenario, isCompact, own, violation);
            });
            changes += keyspace.changesBy(command);
        }
        assertThat(!command.has(WRITE) || changes > 0).withFailMessage("%s never changed data, so nothing was checked: "
                + "give its arguments better values in domains.txt", CheckedKeyspace.nameOf(command)).isTrue();
    }

    /// The setup of a topic, then the command among others. A few are of any topic, to leave keys of other types.
    private static List<Step> scenario(Command command, Workload workload, RandomGenerator random) {
        String topic = pick(workload.topics(command), random);
        List<Step> steps = new ArrayList<>(List.of(Step.of("SELECT " + random.nextInt(2))));
        workload.setup(topic, random).forEach(request -> steps.add(new Step.Ask(request)));
        steps.addAll(withEachArgumentSpoiled(command, workload.request(command, topic, random)));
        Stream.generate(() -> switch (random.nextInt(10)) {
            case 0 -> new Step.Pass(random.nextInt(4) == 0 ? 1000 : random.nextInt(1, 100));
            case 1 -> new Step.Ask(workload.request(pick(workload.topics(), random), random));
            case 2, 3, 4 -> new Step.Ask(workload.request(topic, random));
            default -> new Step.Ask(workload.request(command, topic, random));
        }).limit(STEPS).forEach(steps::add);
        return steps;
    }

    /// The workload makes few mistakes, and an error must change nothing whichever argument causes it.
    private static List<Step> withEachArgumentSpoiled(Command command, Request request) {
        int first = command.fullName().equals(command.name()) ? 1 : 2;
        return IntStream.rangeClosed(first, request.size()).<Step>mapToObj(position -> {
            List<Bytes> words = new ArrayList<>(request.words());
            // At the last position, this appends a surplus argument.
            words.subList(position, Math.min(position + 1, words.size())).clear();
            words.add(position, Bytes.of("x"));
            return new Step.Ask(Request.of(words));
        }).toList();
    }

    private CheckedKeyspace keyspace(boolean isCompact, Set<String> own) {
        return new CheckedKeyspace(commands(isCompact), replicaCommands(),
                name -> !own.contains(name) || rewritingCommands().contains(name),
                name -> !own.contains(name) || quietCommands().contains(name));
    }

    /// Drops each step without which the scenario still fails, from the last to the first.
    private AssertionError shrunkFailure(List<Step> scenario, boolean isCompact, Set<String> own, AssertionError found) {
        List<Step> shortest = scenario;
        AssertionError violation = found;
        for (int i = scenario.size() - 1; i >= 0; i--) {
            List<Step> shorter = new ArrayList<>(shortest);
            shorter.remove(i);
            Optional<AssertionError> remaining = keyspace(isCompact, own).firstViolation(shorter);
            if (remaining.isPresent()) {
                shortest = shorter;
                violation = remaining.get();
            }
        }
        String transcript = shortest.stream().map(step -> (step instanceof Step.Ask ? "\n    > " : "\n    ") + step)
                .collect(Collectors.joining());
        String heading = isCompact ? "\nScenario:" : "\nScenario, with encoding limits of 2:";
        return new AssertionError(violation.getMessage() + heading + transcript, violation.getCause());
    }

    private static String pick(List<String> topics, RandomGenerator random) {
        return topics.get(random.nextInt(topics.size()));
    }
}
