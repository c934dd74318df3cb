package readis.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import readis.laws.Law;

/// A short script for each law, on which [SimulationPlantedBugsTest] shows its check failing. Every random run checks all
/// laws too.
class SimulationLawsTest {

    /// Runs a script whose lines are separated by semicolons, and asserts that it has no violation.
    static Run passing(String lines) {
        Run run = Simulation.run(Script.parse(lines.replace(';', '\n')));
        assertThat(run.violation()).isEmpty();
        return run;
    }

    static List<String> texts(Run run, Run.Kind kind) {
        return run.events().stream().filter(event -> event.kind() == kind).map(Run.Event::text).toList();
    }

    @Test
    @Law("SIM-1")
    void aPrintedScriptReplaysItsRun() {
        Script script = Scenario.REPLICATION.script(1);
        Run run = Simulation.run(script);
        assertThat(Arrays.mismatch(run.events().toArray(), passing(script.text()).events().toArray()))
                .as("first different event").isEqualTo(-1);
        assertThat(texts(Simulation.check(script), Run.Kind.LOG)).isEqualTo(texts(run, Run.Kind.LOG));
    }

    @Test
    @Law("SIM-2")
    void aLateReplicaGetsTheSameData() {
        String dump = "\"\\x00\\xc0\\n\\n\\x00n\\x9fWE\\x0e\\xaec\\xbb\"";
        passing("replication a b; delay a 300ms; a> RESTORE k 5000 " + dump + "; expect OK; wait 1s");
    }

    @Test
    @Law("SIM-3")
    void rivalCandidatesGetOneVoteEach() {
        passing("sentinel a b | s1 s2 s3; delay s1 400ms; delay s2 400ms; delay s3 400ms; crash a; wait 8s");
        passing("cluster a b c | d e f g; delay d 400ms; delay g 400ms; crash a; wait 5s");
    }

    @Test
    @Law("SIM-4")
    void everysecLosesOnlyTheLastSeconds() {
        passing("standalone a; config appendonly yes; load; wait 20s; crash a");
    }

    @Test
    @Law("SIM-5")
    void aCoordinatedFailoverLosesNothing() {
        Run run = passing("replication a b; load; delay a 2s; wait 1s; heal; a> FAILOVER; wait 3s");
        assertThat(run.count(Run.Kind.FAILOVER)).isOne();
        assertThat(texts(run, Run.Kind.LOST)).isEmpty();
    }

    @Test
    @Law("SIM-6")
    void aServerRestartsAfterAPowerFailureDuringARewrite() {
        passing("standalone a; config appendonly yes; a> SET k " + "x".repeat(5000)
                + "; slow a 50ms; a> BGREWRITEAOF; crash a");
    }

    @Test
    @Law("SIM-7")
    void aSubscriberThatNeverReadsIsDisconnected() {
        passing("standalone a; config client-output-buffer-limit pubsub 8kb 0 0; load; wait 1s"
                + ("; a> PUBLISH news " + "x".repeat(9000)).repeat(10) + "; wait 1s");
    }

    @Test
    @Law("SIM-8")
    void aReplicaReconnectsAfterItsMasterRestarts() {
        passing("replication a b; crash a; wait 2s");
    }
}
