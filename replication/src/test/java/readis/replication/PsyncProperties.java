package readis.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.replication.ScriptedServer.MASTER_ID;
import static readis.replication.ScriptedServer.MASTER_OFFSET;
import static readis.replication.ScriptedServer.resp;

import java.util.List;
import java.util.Locale;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.statistics.StatisticsReport;
import readis.laws.Law;

/// Every PSYNC that a promoted replica can be sent: each kind of ID, at each offset around its backlog.
///
/// The model keeps each history as a whole string. A partial resync is correct if what the requester has is a prefix of the
/// server's history, and possible if the rest fits in the backlog.
@StatisticsReport(onFailureOnly = true)
class PsyncProperties {

    private static final String SNAPSHOT = "s".repeat((int) MASTER_OFFSET);
    private static final String SHARED = resp("DEL a");
    private static final String REFUSAL = "Partial resynchronization not accepted: ";

    enum Id { CURRENT, CURRENT_UPPERCASE, PREVIOUS, UNRELATED, ZEROS, NONE }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    @Law("REP-3")
    void psyncIsAcceptedExactlyForARetainedPrefix(@ForAll Id id, @ForAll @IntRange(min = 98, max = 165) int offset,
            @ForAll("backlogs") int backlog) {
        ScriptedServer server = new ScriptedServer("repl-backlog-size " + backlog).synced();
        server.masterSends(SHARED);
        server.call("REPLICAOF NO ONE");
        server.write("DEL b");
        String current = server.info("master_replid");
        String ours = SNAPSHOT + SHARED + resp("SELECT 0") + resp("DEL b");
        String theirs = switch (id) {
            case CURRENT, CURRENT_UPPERCASE -> ours;
            case PREVIOUS -> SNAPSHOT + SHARED;
            case UNRELATED, ZEROS, NONE -> "";
        } + "?".repeat(offset);
        boolean isPartial = ours.startsWith(theirs.substring(0, offset)) && offset >= SNAPSHOT.length()
                && ours.length() - offset <= backlog;

        server.call(1, "REPLCONF capa psync2");
        server.call(1, "PSYNC " + text(id, current) + " " + (offset + 1));

        assertThat(server.read(1))
                .as("the reply to PSYNC after a sync at offset 100, DEL a, a promotion and DEL b; empty for a full sync")
                .isEqualTo(isPartial ? "+CONTINUE " + current + "\r\n" + ours.substring(offset) : "");
        assertThat(server.info()).containsEntry("sync_partial_ok", isPartial ? "1" : "0")
                .containsEntry("sync_full", isPartial ? "0" : "1")
                .containsEntry("sync_partial_err", isPartial || id == Id.NONE ? "0" : "1");
        Coverage.require("accepted by the secondary ID", isPartial && id == Id.PREVIOUS, 1);
        assertThat(server.log).filteredOn(line -> line.contains(REFUSAL)).as("the logged reason")
                .isEqualTo(isPartial ? List.of() : List.of(REFUSAL + reason(id, offset, ours.length(), backlog)));
    }

    /// Why the model refuses, if the server's history has `length` bytes.
    private static String reason(Id id, int offset, int length, int backlog) {
        int fork = (SNAPSHOT + SHARED).length();
        String tooOld = "the backlog starts at offset %s, after the replica's offset %s"
                .formatted(Math.max(SNAPSHOT.length(), length - backlog), offset);
        return switch (id) {
            case NONE -> "the replica has no replication history";
            case UNRELATED, ZEROS -> "the master does not know the replica's replication ID " + text(id, "");
            case PREVIOUS -> offset <= fork ? tooOld
                    : "the replica has reached offset " + offset + " of a history that the master left at offset " + fork;
            case CURRENT, CURRENT_UPPERCASE -> offset <= length ? tooOld
                    : "the replica's offset " + offset + " is ahead of the master's offset " + length;
        };
    }

    private static String text(Id id, String current) {
        return switch (id) {
            case CURRENT -> current;
            case CURRENT_UPPERCASE -> current.toUpperCase(Locale.ROOT);
            case PREVIOUS -> MASTER_ID;
            case UNRELATED -> "b".repeat(40);
            case ZEROS -> "0".repeat(40);
            case NONE -> "?";
        };
    }

    /// The backlog starts after the promotion, before it, or at the snapshot.
    @Provide
    Arbitrary<Integer> backlogs() {
        return Arbitraries.of(10, 50, 1000);
    }
}
