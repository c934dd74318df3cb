package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.lifecycle.BeforeTry;
import readis.client.ModelRepl.Disruption;
import readis.client.ModelSession.Execution;
import readis.laws.Law;

/// Which commands the REPL holds back when a new connection lacks the user or the database, and how the user recovers.
/// jqwik tries all combinations.
class HeldBackProperties {

    private static final List<String> ON_KEYS = List.of("GET k", "set k v", "DEL k", "UNLINK k", "FLUSHDB", "FLUSHALL",
            "DBSIZE", "KEYS *", "SCAN 0", "RANDOMKEY", "MOVE k 1", "COPY k j", "SWAPDB 0 1", "SORT k", "OBJECT FREQ k",
            "MIGRATE h 1 k 0 9", "EVAL s 0", "EVALSHA s 0", "FCALL f 0", "DEBUG POPULATE 1", "XRAY DEL k", "UNKNOWN",
            "MEMORY Usage k", "HOTKEYS FREQUENCY k", "CLUSTER COUNTKEYSINSLOT 1", "CLUSTER GETKEYSINSLOT 1 1",
            "MULTI;PUBLISH news hi;DEL k;EXEC");
    private static final List<String> SERVER_WIDE = List.of("PUBLISH news hi", "SUBSCRIBE news", "info", "SCRIPT KILL",
            "CONFIG GET databases", "CLUSTER KEYSLOT a", "NSCREATE shop", "MEMORY STATS", "ACL LIST", "CLIENT LIST",
            "FUNCTION FLUSH", "BGSAVE", "REPLICAOF NO ONE", "SENTINEL MASTERS", "SHUTDOWN");

    private ModelRepl repl;

    @BeforeTry
    void start() {
        repl = new ModelRepl("--user ann -a ann-pw -n 3");
    }

    @Property
    @Law("CLI-8")
    void withoutTheDatabaseOnlyServerWideCommandsRun(@ForAll("commands") String command) {
        reconnectWithout("SELECT", Disruption.NO_REPLY);
        assertThat(repl.type(command)).hasSize(SERVER_WIDE.contains(command) ? 1 : 0);
    }

    @Property
    @Law("CLI-8")
    void withoutTheUserNeitherKindRuns(@ForAll("commands") String command) {
        reconnectWithout("AUTH", Disruption.NO_REPLY);
        assertThat(repl.type(command)).isEmpty();
    }

    @Property
    @Law("CLI-8")
    void aLoginSelectsTheMissingDatabaseAgain(@ForAll Disruption disruption, @ForAll boolean usesHello) {
        reconnectWithout("SELECT", disruption);
        repl.refusedCommands.clear();
        repl.type(usesHello ? "HELLO 2 AUTH bob bob-pw" : "AUTH bob bob-pw");
        assertThat(repl.type("DEL k")).extracting(Execution::database).containsExactly("3");
    }

    @Property
    @Law("CLI-8")
    void aRefusedSelect0StillGivesUpTheMissingDatabase(@ForAll Disruption disruption) {
        reconnectWithout("SELECT", disruption);
        assertThat(repl.type("SELECT 0;DEL k")).extracting(Execution::database).containsExactly("0");
    }

    @Property
    @Law("CLI-8")
    void afterAnUnansweredChangeNothingRunsInTheOldState(@ForAll("changes") String change, @ForAll boolean isOutage) {
        Execution inTheOldState = repl.session().executionOf("DEL k");
        if (isOutage) {
            repl.typeDuringOutage(change);
        } else {
            repl.typeAndLose(change);
        }
        assertThat(repl.type("DEL k;DEL k")).doesNotContain(inTheOldState);
    }

    private void reconnectWithout(String refused, Disruption disruption) {
        repl.refusedCommands.add(refused);
        repl.disrupt(disruption);
        repl.type("PING");
    }

    @Provide
    Arbitrary<String> commands() {
        return Arbitraries.of(Inputs.concat(ON_KEYS, SERVER_WIDE));
    }

    @Provide
    Arbitrary<String> changes() {
        return Arbitraries.of("SELECT 0", "SELECT 4", "NSUSE shop", "AUTH bob bob-pw", "HELLO 2 AUTH bob bob-pw", "RESET");
    }
}
