package readis.persistence;

import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.storage.Rooms;
import readis.storage.scenarios.CommandScenarios;
import readis.storage.scenarios.ExpiredKeyCheck;
import readis.storage.scenarios.ReplayCheck;
import readis.storage.scenarios.ScenarioServer;

/// The laws of expired keys and of effects, on DUMP and RESTORE. [CommandScenarios] says what is generated.
@StatisticsReport(onFailureOnly = true)
class DumpScenarioProperties {

    private static final Rooms COMMANDS =
            ScenarioServer.TTL_STAND_INS.and((keyspace, clock) -> Archive.room(keyspace, clock, List.of()).commands());

    private final ScenarioServer master = ScenarioServer.master(COMMANDS);
    private final CommandScenarios scenarios = new CommandScenarios(master, row -> row.name().matches("dump|restore"));
    private final ReplayCheck replay = new ReplayCheck(master, COMMANDS);
    private final ExpiredKeyCheck expiredKeys = ExpiredKeyCheck.of(() -> ScenarioServer.master(COMMANDS));

    @Property(tries = 150)
    @Law("STO-6")
    void anExpiredKeyIsMissing(@ForAll("onExpiredKeys") List<String> scenario) {
        expiredKeys.check(scenario);
    }

    @Property(tries = 150)
    @Law("STO-7")
    void replayingRestoreGivesTheSameData(@ForAll("mixed") List<String> scenario) {
        replay.check(scenario);
    }

    @Provide
    Arbitrary<List<String>> onExpiredKeys() {
        return scenarios.onExpiredKeys();
    }

    @Provide
    Arbitrary<List<String>> mixed() {
        return scenarios.mixedWith();
    }
}
