package readis.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import readis.simulation.Lineage.Position;

/// Master A has acknowledged the appends x at offset 10 and y at offset 20. What may a client see next?
class HistoryTest {

    private final List<String> verdicts = new ArrayList<>();
    private final Lineage lineage = new Lineage();
    private final History history =
            new History(lineage, verdicts::add, (kind, _, text) -> verdicts.add(kind + ": " + text));

    HistoryTest() {
        List.of("x", "y", "z").forEach(token -> history.sent(token, 0));
        history.completed(new History.Operation("k", "x", "a", true, new Position("A", 10), 1, 2, List.of("x")));
        history.completed(new History.Operation("k", "y", "a", true, new Position("A", 20), 3, 5, List.of("x", "y")));
        lineage.renamed("a", "", "A");
        lineage.renamed("t", "", "T");
        lineage.renamed("u", "", "U");
        lineage.reached(new Position("A", 20));
    }

    private String read(boolean isOnMaster, String id, long offset, String... value) {
        verdicts.clear();
        history.completed(new History.Operation("k", "", "b", isOnMaster, new Position(id, offset), 6, 7, List.of(value)));
        return String.join("\n", verdicts);
    }

    @Test
    void aMasterMustShowEveryAcknowledgedAppend() {
        assertThat(read(true, "A", 20, "x", "y")).isEmpty();
        assertThat(read(true, "A", 20, "x")).startsWith("history: b returned k without the append that a acknowledged");
    }

    @Test
    void aConcurrentReadMayMissAnAppend() {
        history.completed(new History.Operation("k", "", "a", true, new Position("A", 10), 4, 6, List.of("x")));
        assertThat(verdicts).isEmpty();
    }

    @Test
    void anUnansweredAppendMayAppearButARefusedOneMayNot() {
        assertThat(read(true, "A", 30, "x", "y", "z")).isEmpty();
        history.refused("z");
        assertThat(read(true, "A", 30, "x", "y", "z")).contains("refused or never sent");
    }

    @Test
    void appendsAreNeitherRepeatedNorReordered() {
        assertThat(read(false, "A", 0, "x", "y", "y")).startsWith("history: b returned k with the append y after y");
        assertThat(read(false, "A", 0, "y", "x")).startsWith("history: ");
    }

    @Test
    void aReplicaMayBeOnlyAsStaleAsItsOffset() {
        assertThat(read(false, "A", 19, "x")).startsWith("STALE").contains("this replica lags");
        assertThat(read(false, "A", 20, "x")).startsWith("history: ");
    }

    @Test
    void aFailoverMayLoseOnlyWhatTheReplicaHadNotReceived() {
        lineage.promoted("a", "b", new Position("A", 10), "B", false);
        assertThat(read(true, "B", 10, "x")).startsWith("LOST").contains("b was promoted without it");
        assertThat(read(true, "B", 10)).startsWith("history: ").contains("at 0.002 s");
    }

    @Test
    void everyLostAppendIsCountedOnceThoughOnlyTheFirstIsReported() {
        lineage.promoted("a", "b", new Position("A", 0), "B", false);
        assertThat(read(true, "B", 0)).hasLineCount(1);
        read(true, "B", 0);
        assertThat(history.appendCounts()).isEqualTo(new AppendCounts(2, 2));
    }

    @Test
    void aStaleReadLosesNoAppend() {
        assertThat(read(false, "A", 19, "x")).startsWith("STALE");
        assertThat(history.appendCounts()).isEqualTo(new AppendCounts(2, 0));
    }

    @Test
    void ofTwoCompetingMastersOnlyTheLosersAppendsAreLost() {
        lineage.promoted("a", "b", new Position("A", 0), "B", false);
        history.completed(new History.Operation("k", "z", "b", true, new Position("B", 10), 5, 6, List.of("z")));
        assertThat(history.appendCounts()).isEqualTo(new AppendCounts(3, 2));
        read(true, "A", 20, "x", "y");
        assertThat(history.appendCounts()).isEqualTo(new AppendCounts(3, 1));
    }

    @Test
    void anAppendIsNotLostBecauseAConcurrentReadMissesIt() {
        history.completed(new History.Operation("k", "", "a", true, new Position("A", 10), 4, 6, List.of("x")));
        assertThat(history.appendCounts()).isEqualTo(new AppendCounts(2, 0));
    }

    @Test
    void aFlushedAppendIsNotLost() {
        history.flushing("a");
        read(true, "A", 30);
        assertThat(history.appendCounts()).isEqualTo(new AppendCounts(2, 0));
    }

    @Test
    void aHandoverMayLoseNothing() {
        lineage.expectSafeHandover("a", true);
        lineage.expectSafeHandover("t", false);
        lineage.promoted("a", "b", new Position("A", 10), "B", true);
        assertThat(read(true, "B", 10, "x")).startsWith("history: ");
    }

    @Test
    void aFailoverInAnotherShardExcusesNothing() {
        lineage.promoted("u", "v", new Position("U", 0), "V", false);
        assertThat(read(true, "T", 0)).contains("no failover or restart explains");
        assertThat(read(true, "V", 0)).contains("no failover or restart explains");
    }

    /// The key moves to the shard of t from time 3 to 5, and has arrived at offset 50.
    private void migrate() {
        Migration move = new Migration(lineage, 3);
        move.involve(new Position("A", 20));
        move.involve(new Position("T", 0));
        move.finish(5, new Position("T", 50));
        history.migrations("k").add(move);
    }

    @Test
    void aMigrationMayLoseAKeyOnlyIfOneOfItsShardsFailsOverMeanwhile() {
        migrate();
        lineage.upset("u", 4, "v was promoted");
        lineage.upset("a", 2, "a restarted");
        lineage.upset("t", 6, "w was promoted");
        assertThat(read(true, "T", 50)).startsWith("history: ").contains("nothing disturbed the key's migration");
        lineage.upset("a", 4, "d was promoted");
        assertThat(read(true, "T", 50)).startsWith("LOST").contains("d was promoted while").doesNotContain("history: ");
    }

    @Test
    void aLaterFailoverOfTheTargetMayLoseAKeyOnlyIfTheReplicaLackedIt() {
        migrate();
        lineage.promoted("t", "w", new Position("T", 49), "W", false);
        assertThat(read(true, "W", 49)).startsWith("LOST").doesNotContain("history: ");
        lineage.promoted("t", "x", new Position("T", 50), "X", false);
        assertThat(read(true, "X", 50)).startsWith("history: ");
    }

    @Test
    void onlyAnAcceptedFlushOfItsOwnShardMayDeleteAKey() {
        history.flushing("t");
        history.refused(history.flushing("a"));
        assertThat(read(true, "A", 30)).startsWith("history: ");
        history.flushing("a");
        assertThat(read(true, "A", 30)).isEmpty();
    }
}
