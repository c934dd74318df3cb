package readis.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.statistics.Statistics;
import readis.laws.Law;

/// Whole deployments under crashes, partitions and clock jumps.
class SentinelProperties {

    private static final int TRIES = 40;

    @Provide
    Arbitrary<Scenario> scenarios() {
        return Scenario.scenarios();
    }

    private static Deployment run(Scenario scenario) {
        Deployment deployment = scenario.run();
        Statistics.label("failover").collect(deployment.hasSeen("+promoted-slave"))
                .coverage(coverage -> coverage.check(true).percentage(share -> share >= 30));
        return deployment;
    }

    @Property(tries = TRIES)
    @Law("SEN-1")
    void eachEpochHasOneVotePerSentinelAndOneLeader(@ForAll("scenarios") Scenario scenario) {
        Deployment deployment = run(scenario);
        assertThat(deployment.ballots).map(ballot -> ballot.voter() + " votes in " + ballot.epoch()).doesNotHaveDuplicates();
        assertThat(deployment.elections).map(Deployment.Election::epoch).doesNotHaveDuplicates();
        assertThat(deployment.elections)
                .allMatch(election -> 2 * election.votes() > scenario.sentinels() && election.votes() >= scenario.quorum());
    }

    @Property(tries = TRIES)
    @Law("SEN-2")
    void afterTheFaultsEndAllAgreeOnOneMaster(@ForAll("scenarios") Scenario scenario) {
        Deployment deployment = run(scenario);
        deployment.repair();
        for (int seconds = 0; !hasConverged(deployment); seconds += 5) {
            assertThat(seconds).as(() -> String.join("\n", deployment.trace)).isLessThan(300);
            deployment.network.pass(5000);
        }
    }

    private static boolean hasConverged(Deployment deployment) {
        List<String> masters = deployment.masters();
        return masters.size() == 1 && deployment.reportedMasters().equals(masters)
                && deployment.replicasOf(masters.getFirst()).size() == 2;
    }

    @Property(tries = TRIES)
    @Law("SEN-5")
    void theFileIsSavedBeforeAnyChangeIsPublished(@ForAll("scenarios") Scenario scenario) {
        assertThat(run(scenario).unsavedEvents).isEmpty();
    }

    @Property(tries = 3)
    void aScenarioIsDeterministic(@ForAll("scenarios") Scenario scenario) {
        assertThat(scenario.run().trace).isEqualTo(scenario.run().trace);
    }
}
