package readis.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.storage.scenarios.ScenarioServer.TTL_STAND_INS;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.RandomGenerator;
import net.jqwik.api.Tuple;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.command.CommandFlag;
import readis.storage.scenarios.CommandScenarios;
import readis.storage.scenarios.ExpiredKeyCheck;
import readis.storage.scenarios.ReplayCheck;
import readis.storage.scenarios.ScenarioServer;
import readis.storage.scenarios.Scenarios;

/// The laws of lookups, effects and errors, on the commands of all data types. [CommandScenarios] says what is generated.
/// `TtlCommandsProperties` in the module `expiration` adds the commands on TTLs, active expiry and eviction.
@StatisticsReport(onFailureOnly = true)
class AllCommandsProperties {

    private final ScenarioServer master = ScenarioServer.master(TTL_STAND_INS);
    private final ReplayCheck replay = new ReplayCheck(master, TTL_STAND_INS);
    private final ExpiredKeyCheck onMaster = ExpiredKeyCheck.withEffects(() -> ScenarioServer.master(TTL_STAND_INS));
    private final ExpiredKeyCheck onReplica = ExpiredKeyCheck.of(() -> new ScenarioServer(TTL_STAND_INS, HiddenExpiry::new));

    @Property(tries = 4000)
    @Law("STO-6")
    void anExpiredKeyIsMissingAndItsDelComesFirst(@ForAll("commandsOnExpiredKeys") List<String> scenario) {
        onMaster.check(scenario);
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("STO-6")
    void manyExpiredKeysAreAllMissing(@ForAll("manyExpiredKeys") List<String> scenario) {
        onMaster.check(scenario);
    }

    @Property(tries = 800)
    @Law("STO-6")
    void aReplicaHidesAnExpiredKey(@ForAll("lookupsOfExpiredKeys") List<String> scenario) {
        onReplica.check(scenario);
    }

    @Property(tries = 4000)
    @Law("STO-7")
    void replayingAnyCommandGivesTheSameData(@ForAll("replayedCommands") List<String> scenario) {
        replay.check(scenario);
    }

    @Property(tries = 300)
    @Law("STO-7")
    void replayingAChoiceGivesTheSameData(@ForAll("choices") List<String> scenario) {
        replay.check(scenario);
    }

    /// SPOP is replayed in batches of 1,024 members.
    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("STO-7")
    void replayingALargeSpopGivesTheSameData(@ForAll("largeSpops") List<String> scenario) {
        replay.check(scenario);
    }

    @Property(tries = 1500)
    @Law("STO-8")
    void anErrorChangesNothing(@ForAll("writes") List<String> scenario) {
        master.reset();
        boolean hasWrongType = false;
        for (String line : scenario) {
            Map<String, ScenarioServer.Stored> before = master.liveData();
            long expiredFields = master.keyspace().partDeaths();
            if (master.run(line) instanceof Reply.Error(Bytes error) && master.keyspace().partDeaths() == expiredFields) {
                assertThat(master.liveData()).as("the data after %s replied %s", line, error).isEqualTo(before);
                hasWrongType |= error.startsWith(Bytes.of("WRONGTYPE"));
            }
        }
        Scenarios.cover("a key has the wrong type", hasWrongType, 10);
    }

    /// The generic commands get more tries, because most of them access keys in a way of their own.
    @Provide
    Arbitrary<List<String>> commandsOnExpiredKeys() {
        return Arbitraries.frequencyOf(Tuple.of(4, new CommandScenarios(master, _ -> true).onExpiredKeys()),
                Tuple.of(1, new CommandScenarios(master, CommandScenarios::isGeneric).onExpiredKeys()));
    }

    @Provide
    Arbitrary<List<String>> manyExpiredKeys() {
        return CommandScenarios.onManyExpiredKeys();
    }

    /// On a replica, RANDOMKEY may name an expired key.
    @Provide
    Arbitrary<List<String>> lookupsOfExpiredKeys() {
        return new CommandScenarios(master, command -> !command.name().equals("randomkey")).onExpiredKeys();
    }

    @Provide
    Arbitrary<List<String>> writes() {
        return new CommandScenarios(master, command -> command.has(CommandFlag.WRITE)).mixedWith();
    }

    /// A read has effects too, if it deletes an expired key or field, or renews the cache of PFCOUNT.
    @Provide
    Arbitrary<List<String>> replayedCommands() {
        return Arbitraries.frequencyOf(Tuple.of(7, writes()),
                Tuple.of(1, new CommandScenarios(master, command -> !command.has(CommandFlag.WRITE)).mixedWith()),
                Tuple.of(2, commandsOnExpiredKeys()));
    }

    /// Writes whose result depends on chance, the hash seed or the encoding.
    @Provide
    Arbitrary<List<String>> choices() {
        List<String> limits = Combinations.of("CONFIG SET").thenOneOf("set-max-intset-entries 2",
                "set-max-listpack-entries 2", "zset-max-listpack-entries 2", "hll-sparse-max-bytes 50").lines();
        RandomGenerator<List<Step>> writes = AmbiguousSteps.scenarios().generator(100);
        return Scenarios.drawnBy(random -> Stream.concat(limits.stream().filter(_ -> random.nextInt(4) > 0),
                writes.next(random).value().stream().map(Step::toString)).toList());
    }

    @Provide
    Arbitrary<List<String>> largeSpops() {
        return Arbitraries.of(1024, 1025, 2049, 2100).map(count -> List.of("SADD a {1..2100}", "SPOP a " + count));
    }
}
