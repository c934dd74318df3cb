package readis.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The baselines of docs/course/projects.md show what their comments say.
@Tag("ci")
class ProjectScriptsTest {

    private static Run play(String name) throws IOException {
        Run run = Simulation.check(Script.parse(Files.readString(Path.of("scripts/projects", name))));
        assertThat(run.violation()).isEmpty();
        return run;
    }

    @Test
    void anIsolatedMasterLosesManyAppendsWithOneReport() throws IOException {
        Run run = play("isolated-master.txt");
        assertThat(run.count(Run.Kind.LOST)).isEqualTo(1);
        assertThat(run.appends().lost()).isGreaterThan(10).isLessThan(run.appends().acknowledged());
    }

    @Test
    void isolatedReplicasCostNoAppend() throws IOException {
        Run run = play("isolated-replicas.txt");
        assertThat(run.count(Run.Kind.FAILOVER)).isZero();
        assertThat(run.appends().acknowledged()).isPositive();
        assertThat(run.appends().lost()).isZero();
    }

    @Test
    void aSlowMasterIsReplacedAlthoughItIsUp() throws IOException {
        assertThat(play("slow-master.txt").count(Run.Kind.FAILOVER)).isPositive();
    }

    @Test
    void aCrashedMasterIsReplacedOnce() throws IOException {
        assertThat(play("crashed-master.txt").count(Run.Kind.FAILOVER)).isEqualTo(1);
    }
}
