package readis.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/// What a run tells its reader about elections, resyncs, messages and values.
class NarratorTest {

    private static Run run(String script) {
        Run run = Simulation.run(Script.parse(script));
        assertThat(run.violation()).isEmpty();
        return run;
    }

    private static List<Run.Event> events(Run run, Run.Kind kind) {
        return run.events().stream().filter(event -> event.kind() == kind).toList();
    }

    private static List<String> sentences(String script) {
        return events(run(script), Run.Kind.EXPLANATION).stream().map(Run.Event::text).toList();
    }

    @Test
    void aSplitVoteOfSentinelsIsNamed() throws IOException {
        List<String> sentences = sentences(Files.readString(Path.of("scripts/split-vote.txt")));
        assertThat(sentences.getFirst())
                .isEqualTo("epoch 1: s1 1, s2 1, s3 1, needs 2. The vote is split, so no one is elected.");
        assertThat(sentences.get(1)).matches("epoch 2: .*needs 2\\. s\\d leads the failover, with the votes of s\\d, s.*");
        assertThat(sentences.get(2)).matches("s\\d promotes b to replace a\\.");
    }

    @Test
    void aClusterElectionListsItsVoters() {
        assertThat(sentences("cluster a b c | d\ncrash a\nwait 5s"))
                .contains("epoch 5: d 2, needs 2. d becomes master, with the votes of b, c.");
    }

    @Test
    void votesCountForACandidateWithAHumanName() {
        assertThat(sentences("cluster a b c | d\nconfig cluster-announce-human-nodename low\ncrash a\nwait 5s"))
                .contains("epoch 5: d 2, needs 2. d becomes master, with the votes of b, c.");
    }

    @Test
    void aCandidateWithoutAMajorityIsNotElected() {
        assertThat(sentences("cluster a b c | d\ncrash a\nuntil Start of election\ncut d c\nwait 3s\ncrash d"))
                .first().isEqualTo("epoch 5: d 1, needs 2. Too few votes, so no one is elected.");
    }

    @Test
    void aResyncHasItsCause() {
        String outage = "replication a b\nconfig repl-backlog-size 16384\npause b\na> CLIENT KILL TYPE replica\n";
        assertThat(sentences(outage + "a> SET k 1")).singleElement().asString()
                .matches("b continues from a with a partial resync: the backlog has the \\d+ bytes that it missed\\.");
        assertThat(sentences(outage + ("a> SET k " + "x".repeat(8000) + "\n").repeat(8))).singleElement().asString()
                .matches("b needs a full resync from a, because the backlog starts at offset \\d+, after the replica's .*");
        assertThat(sentences("replication a b\nb> REPLICAOF NO ONE\na> SET k 1\na> REPLICAOF b 6379\nwait 2s"))
                .singleElement().asString()
                .matches("a needs a full resync from b, because the replica has reached offset \\d+ of a history that "
                        + "the master left at .*");
    }

    @Test
    void aMessageKnowsWhenItWasSentOrThatItNeverArrived() {
        Run run = run("replication a b\ncut a b\na> SET held 1\nwait 300ms\nheal\nwait 10ms\n"
                + "cut a b\na> SET lost 1\nkill b");
        assertThat(events(run, Run.Kind.MESSAGE)).filteredOn(event -> event.text().contains("SET held")).first()
                .satisfies(event -> assertThat(event.time() - event.sent()).isBetween(300L, 310L));
        assertThat(events(run, Run.Kind.UNDELIVERED)).extracting(Run.Event::text).containsExactly("SET lost 1");
    }

    @Test
    void aMessageOnItsWayAtTheEndIsNotLost() {
        Run run = Simulation.run(Script.parse("replication a b\ndelay a 50ms\na> SET k 1\nb> GET k\nexpect 1"));
        assertThat(events(run, Run.Kind.UNDELIVERED)).isEmpty();
        assertThat(events(run, Run.Kind.IN_FLIGHT)).extracting(Run.Event::text).containsExactly("SELECT 0; SET k 1");
    }

    @Test
    void eachNodeShowsItsValueOfTheScriptsKeys() {
        Run run = run("replication a b\na> SET k old\nwait 10ms\ncut a b\na> SET k new\na> RPUSH l x y");
        assertThat(events(run, Run.Kind.VALUES)).extracting(event -> event.node() + ": " + event.text()).containsExactly(
                "a: k = old", "b: k = old", "a: k = new", "a: k = new\nl = (list of 2)", "b: k = new\nl = (list of 2)");
    }
}
