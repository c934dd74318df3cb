package readis.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.opentest4j.AssertionFailedError;

/// Assertions on the writes that [SimulatedServer]s have applied.
final class Histories {

    private Histories() {
    }

    static void assertPrefix(SimulatedServer replica, SimulatedServer master) {
        if (!isPrefix(replica.writes(), master.writes())) {
            throw mismatch(replica, "a prefix of the writes of " + master.name(), master.writes());
        }
    }

    static void assertEqual(SimulatedServer replica, SimulatedServer master) {
        if (!replica.writes().equals(master.writes())) {
            throw mismatch(replica, "exactly the writes of " + master.name(), master.writes());
        }
    }

    static void assertConverged(SimulatedServer replica, SimulatedServer master) {
        assertEqual(replica, master);
        assertSameOffset(replica, master);
    }

    /// A wrong offset corrupts the data only if it is at the start of a command when the link breaks, so check it directly.
    static void assertSameOffset(SimulatedServer replica, SimulatedServer master) {
        assertThat(replica.node().history().offset())
                .as("the offset of %s; unless it is that of %s, a resync skips or repeats writes",
                        replica.name(), master.name())
                .isEqualTo(master.node().history().offset());
    }

    static void assertKept(SimulatedServer master, List<String> earlier) {
        if (!isPrefix(earlier, master.writes())) {
            throw mismatch(master, "all the writes that it had before", earlier);
        }
    }

    private static boolean isPrefix(List<String> prefix, List<String> all) {
        return prefix.size() <= all.size() && all.subList(0, prefix.size()).equals(prefix);
    }

    private static AssertionError mismatch(SimulatedServer server, String what, List<String> expected) {
        return new AssertionFailedError("%s must have %s (\"1 w2\" is write 2, in database 1)\nexpected: %s\n but was: %s"
                .formatted(server.name(), what, expected, server.writes()), expected, server.writes());
    }
}
