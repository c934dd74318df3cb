package readis.replication;

import java.util.List;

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

    static void assertKept(SimulatedServer master, List<String> earlier) {
        if (!isPrefix(earlier, master.writes())) {
            throw mismatch(master, "all the writes that it had before", earlier);
        }
    }

    private static boolean isPrefix(List<String> prefix, List<String> all) {
        return prefix.size() <= all.size() && all.subList(0, prefix.size()).equals(prefix);
    }

    private static AssertionError mismatch(SimulatedServer server, String what, List<String> expected) {
        return new AssertionError("%s must have %s (\"1 w2\" is write 2, in database 1)\nexpected: %s\n but was: %s"
                .formatted(server.name(), what, expected, server.writes()));
    }
}
