package readis.expiration;

import java.util.List;
import java.util.function.Predicate;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.storage.scenarios.CommandScenarios;
import readis.storage.scenarios.ExpiredKeyCheck;
import readis.storage.scenarios.ReplayCheck;
import readis.storage.scenarios.ScenarioServer;

/// The laws of expired keys and of effects, with the real policy and the commands on TTLs. [CommandScenarios] says what is
/// generated.
@StatisticsReport(onFailureOnly = true)
class TtlCommandsProperties {

    private final ScenarioServer server = ExpirationEvents.newServer();
    private final ReplayCheck replay = new ReplayCheck(server, Mortality.EXPIRATION);
    private final ExpiredKeyCheck expiredKeys = ExpiredKeyCheck.of(ExpirationEvents::newServer);
    private final ExpiredKeyCheck lookups = ExpiredKeyCheck.withEffects(ExpirationEvents::newServer);

    @Property(tries = 4000)
    @Law("EXP-1")
    void everyCommandTreatsAnExpiredKeyAsMissing(@ForAll("commandsOnExpiredKeys") List<String> scenario) {
        expiredKeys.check(scenario);
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("EXP-1")
    void manyExpiredKeysAreAllMissing(@ForAll("manyExpiredKeys") List<String> scenario) {
        expiredKeys.check(scenario);
    }

    @Property(tries = 600)
    @Law("STO-6")
    void anExpiredKeyHasNoTtlToReadOrChange(@ForAll("ttlCommandsOnExpiredKeys") List<String> scenario) {
        lookups.check(scenario);
    }

    @Property(tries = 1200)
    @Law("STO-7")
    void replayingTtlsExpiryAndEvictionGivesTheSameData(@ForAll("writesAndDeletions") List<String> scenario) {
        replay.check(scenario);
    }

    @Provide
    Arbitrary<List<String>> commandsOnExpiredKeys() {
        return Arbitraries.frequencyOf(Tuple.of(3, new CommandScenarios(server, _ -> true).onExpiredKeys()),
                Tuple.of(1, new CommandScenarios(server, CommandScenarios::isGeneric).onExpiredKeys()));
    }

    @Provide
    Arbitrary<List<String>> ttlCommandsOnExpiredKeys() {
        return new CommandScenarios(server, TtlCommandsProperties::isAboutTtls).onExpiredKeys();
    }

    @Provide
    Arbitrary<List<String>> manyExpiredKeys() {
        return CommandScenarios.onManyExpiredKeys();
    }

    /// The hash commands and SORT are included because they must delete the expired fields that they use.
    @Provide
    Arbitrary<List<String>> writesAndDeletions() {
        Predicate<Command> usesFields = command -> command.group().equals("hash") || command.name().equals("sort");
        return new CommandScenarios(server,
                command -> command.has(CommandFlag.WRITE) && (isAboutTtls(command) || usesFields.test(command)))
                .mixedWith(ExpirationEvents.SLOW_CYCLE, ExpirationEvents.EVICTION);
    }

    private static boolean isAboutTtls(Command command) {
        return command.name().matches(".*(expire|ttl|persist|getex).*");
    }
}
