package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.server.WireClient;

/// The differences after XSETID lowers a stream's last ID below deleted entries, shown on both servers.
@Tag("ci")
@Tag("slow")
class LoweredLastIdOracleTest extends OnBothServers {

    @Test
    void trimmingDoesNotStopAtADeletedEntry() {
        differences.named("xsetid-deleted");
        addAfterADeletedEntry();
        both("XADD a 8 f v");
        assertThat(toRedis.call("XTRIM a MINID 7")).isEqualTo(Reply.integer(1));
        assertThat(toReadis.call("XTRIM a MINID 7")).isEqualTo(Reply.integer(2));
    }

    @Test
    void aRemovedEntryTakesNoRoomInItsNode() {
        differences.named("xsetid-deleted");
        both("CONFIG SET stream-node-max-entries 2");
        addAfterADeletedEntry();
        assertThat(toRedis.call("XTRIM a MAXLEN ~ 1")).isEqualTo(Reply.integer(1));
        assertThat(toReadis.call("XTRIM a MAXLEN ~ 1")).isEqualTo(Reply.integer(0));
    }

    @Test
    void noNodeIsOverwritten() {
        differences.named("xsetid-lost-entries");
        overwriteANode();
        assertThat(ids(toRedis, "a")).containsExactly("5-0");
        assertThat(ids(toReadis, "a")).containsExactly("2-0", "5-0");
        both("XLEN a");
    }

    @Test
    void entriesStayInOrder() {
        differences.named("xsetid-lost-entries");
        addBelowAnEmptiedNode();
        both("XADD a 3 f v");
        assertThat(ids(toRedis, "a")).containsExactly("3-0", "2-0");
        assertThat(ids(toReadis, "a")).containsExactly("2-0", "3-0");
    }

    @Test
    void aLoadedStreamCountsItsEntries() {
        differences.named("stream-length");
        overwriteANode();
        Bytes payload = ((Reply.Bulk) toRedis.call("DUMP a")).value();
        Request restore = Request.of(List.of(Bytes.of("RESTORE"), Bytes.of("b"), Bytes.of("0"), payload));
        for (WireClient client : List.of(toRedis, toReadis)) {
            assertThat(client.call(restore)).isEqualTo(Reply.OK);
            assertThat(ids(client, "b")).containsExactly("5-0");
        }
        assertThat(toRedis.call("XLEN b")).isEqualTo(Reply.integer(2));
        assertThat(toReadis.call("XLEN b")).isEqualTo(Reply.integer(1));
    }

    @Test
    void aStreamWithADuplicateIdIsRefused() {
        differences.named("stream-duplicate-id");
        List.of("XADD a 5 f v", "XADD a 6 f v", "XDEL a 6", "XTRIM a MINID 6", "XSETID a 6 MAXDELETEDID 0-1", "XSETID a 0-1",
                "XADD a 1 f v", "XADD a 2 f " + "x".repeat(5000), "XSETID a 1", "XADD a 2 f v").forEach(toRedis::call);
        Bytes payload = ((Reply.Bulk) toRedis.call("DUMP a")).value();
        Request restore = Request.of(List.of(Bytes.of("RESTORE"), Bytes.of("b"), Bytes.of("0"), payload));
        assertThat(toRedis.call(restore)).isEqualTo(Reply.OK);
        assertThat(ids(toRedis, "b")).containsExactlyInAnyOrder("1-0", "2-0", "2-0");
        assertThat(toReadis.call(restore)).isEqualTo(Reply.error("ERR Bad data format"));
    }

    private void addAfterADeletedEntry() {
        both("XADD a 5 f v", "XADD a 9 f v", "XDEL a 9", "XSETID a 9 MAXDELETEDID 0-1", "XSETID a 5", "XADD a 6 f v");
    }

    /// In Redis, the node with the ID 5 is then full: it holds the deleted entries 5 and 6, and the entry 2.
    private void addBelowAnEmptiedNode() {
        both("CONFIG SET stream-node-max-entries 3", "XADD a 5 f v", "XADD a 6 f v", "XDEL a 6", "XTRIM a MINID 6",
                "XSETID a 6 MAXDELETEDID 0-1", "XSETID a 1", "XADD a 2 f v");
    }

    private void overwriteANode() {
        addBelowAnEmptiedNode();
        both("XADD a 5 f v");
    }

    private void both(String... lines) {
        for (String line : lines) {
            assertThat(toReadis.call(line)).as(line).isEqualTo(toRedis.call(line)).isNotInstanceOf(Reply.Error.class);
        }
    }

    private static List<String> ids(WireClient client, String key) {
        return ((Reply.Array) client.call("XRANGE " + key + " - +")).items().stream()
                .map(entry -> ((Reply.Bulk) ((Reply.Array) entry).items().getFirst()).value().toString()).toList();
    }
}
