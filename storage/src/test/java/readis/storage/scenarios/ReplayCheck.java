package readis.storage.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import readis.storage.Effect;
import readis.storage.Rooms;

/// Checks STO-7 after each line of a scenario. The effects are replayed an hour later, on a server with the default
/// settings, another hash seed and other random numbers.
public final class ReplayCheck {

    private final ScenarioServer master;
    private final ScenarioServer replica;

    /// @param more the commands that `master` has besides those of storage
    public ReplayCheck(ScenarioServer master, Rooms more) {
        this.master = master;
        this.replica = ScenarioServer.forReplay(more);
    }

    public void check(List<String> scenario) {
        master.reset();
        replica.reset();
        replica.run("-- 3600000 ms pass --");
        boolean isAnyRewritten = false;
        for (String line : scenario) {
            master.run(line);
            List<List<Effect>> groups = master.conversation().heardEffects();
            List<String> effects = describe(groups.stream().flatMap(List::stream).toList());
            groups.forEach(replica.conversation()::replay);
            assertThat(replica.data()).as("the data after %s is replayed as %s", line, effects).isEqualTo(master.data());
            if (line.startsWith("SCAN") || line.startsWith("RANDOMKEY")) {
                assertThat(groups.size()).as("the effect groups of %s, one for each of %s", line, effects)
                        .isEqualTo(effects.size());
            } else if (groups.size() > 1 && !ScenarioServer.isEvent(line)) {
                assertThat(groups.size()).as("the effect groups of %s, which is replayed as %s", line, effects)
                        .isLessThanOrEqualTo(Scenarios.expanded(line).size());
            }
            isAnyRewritten |= effects.stream().anyMatch(effect -> !effect.endsWith(line));
        }
        Scenarios.cover("an effect differs from its request", isAnyRewritten, 10);
    }

    /// Each effect after its database, as in `0:DEL a`.
    static List<String> describe(List<Effect> effects) {
        return effects.stream().map(effect -> effect.database() + ":" + CommandScenarios.line(effect.request())).toList();
    }
}
