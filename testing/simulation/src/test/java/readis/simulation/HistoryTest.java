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
        lineage.renamed("", "A");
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
        assertThat(read(true, "A", 20, "x")).startsWith("history: k on b lacks y");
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
        assertThat(read(false, "A", 0, "x", "y", "y")).startsWith("history: k on b has y after y");
        assertThat(read(false, "A", 0, "y", "x")).startsWith("history: ");
    }

    @Test
    void aReplicaMayBeOnlyAsStaleAsItsOffset() {
        assertThat(read(false, "A", 19, "x")).startsWith("STALE").contains("this replica lags");
        assertThat(read(false, "A", 20, "x")).startsWith("history: ");
    }

    @Test
    void aFailoverMayLoseOnlyWhatTheReplicaHadNotReceived() {
        lineage.promoted("b", new Position("A", 10), "B", false);
        assertThat(read(true, "B", 10, "x")).startsWith("LOST").contains("b was promoted without it");
        assertThat(read(true, "B", 10)).startsWith("history: k on b lacks x");
    }

    @Test
    void aHandoverMayLoseNothing() {
        lineage.expectSafeHandover(true);
        lineage.promoted("b", new Position("A", 10), "B", true);
        assertThat(read(true, "B", 10, "x")).startsWith("history: ");
    }

    @Test
    void aMigrationMayLoseWritesOnlyAfterAFailover() {
        history.migrating("k", 5);
        assertThat(read(true, "T", 0)).contains("no failover or restart explains");
        lineage.promoted("b", new Position("A", 20), "B", false);
        assertThat(read(true, "B", 20)).startsWith("LOST").doesNotContain("history: ");
    }
}
