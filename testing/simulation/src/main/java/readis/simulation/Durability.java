package readis.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// Checks that one node's restart recovers what the node had promised (law SIM-4).
///
/// It keeps the lengths of the [workload's keys][Load#keys] after every round. A promise discards the older states, and
/// a restart must recover at least one of those that remain. If the very last state was promised, all keys must match.
final class Durability {

    /// `appendfsync everysec` starts an fsync each second, which may take another second.
    private static final long EVERYSEC_MS = 2000;
    private static final long LONGEST_SLEEP_MS = 500;

    private record State(long time, List<Long> lengths) {
    }

    private final World world;
    private final Node node;
    private final Load load;
    private final List<Long> empty;
    private final List<State> states = new ArrayList<>();
    private Optional<Map<String, String>> promisedData = Optional.empty();
    private String promise = "";
    private boolean usesAof;
    private boolean isReplacingRdb;
    private long healthySince;
    private long lastRound;
    private long lastSkew;

    // Indexes into the states.
    private int promised;
    private int written;
    private int saving;

    Durability(World world, Node node) {
        this.world = world;
        this.node = node;
        load = world.workload.load;
        empty = Collections.nCopies(load.keys().size(), 0L);
        states.add(new State(0, empty));
    }

    private long length(int key) {
        return node.inspector().length(load.database(key), load.keys().get(key));
    }

    /// Records the current data. A key that has shrunk may have been empty in between.
    void changed() {
        List<Long> lengths = IntStream.range(0, empty.size()).mapToObj(this::length).toList();
        List<Long> before = states.getLast().lengths();
        if (IntStream.range(0, lengths.size()).anyMatch(key -> lengths.get(key) < before.get(key))) {
            states.add(new State(world.now(), empty));
        }
        states.add(new State(world.now(), isReplacingRdb ? empty : lengths));
    }

    private int latest() {
        return states.size() - 1;
    }

    private void promise(int state, String by) {
        if (state > promised) {
            promised = state;
            promise = by;
        }
    }

    /// Without an AOF, only a completed save is a promise, and a full resync replaces its file.
    void logged(String line) {
        if (usesAof) {
            return;
        }
        if (line.startsWith("Full resync") || line.endsWith("sync: Finished with success")) {
            isReplacingRdb = line.startsWith("Full");
            changed();
        } else if (line.equals("Background saving started")) {
            changed();
            saving = latest();
        } else if (line.equals("Background saving terminated with success")) {
            promise(saving, "BGSAVE");
        } else if (line.equals("DB saved on disk")) {
            changed();
            promise(latest(), "SAVE");
        }
    }

    private boolean isLogging() {
        return usesAof && node.inspector().syncedOffset() >= 0;
    }

    boolean syncs(String policy) {
        return isLogging() && node.inspector().setting("appendfsync").equals(policy)
                && node.inspector().setting("no-appendfsync-on-rewrite").equals("no");
    }

    /// A crash right now would break the promise, so there is no need to wait for one.
    void acknowledgedUnwritten() {
        if (syncs("always")) {
            world.violate("durability: " + node.name + " sent REPLCONF ACK before its AOF, despite appendfsync always");
        }
    }

    /// The node has sent a reply in the middle of a round.
    void replied() {
        if (syncs("always")) {
            changed();
            promise(latest(), "appendfsync always");
        }
    }

    void roundEnded() {
        advanceEverysec();
        if (syncs("always")) {
            promise(latest(), "appendfsync always");
        } else if (isLogging() && node.isMaster() && node.inspector().syncedOffset() >= node.inspector().offset()) {
            promise(latest(), "WAITAOF");
        }
        if (isLogging() && !node.inspector().hasUnwrittenAof()) {
            written = latest();
        }
    }

    /// The window counts only while the process runs, its disk works and its clock does not go back.
    private void advanceEverysec() {
        long now = world.now();
        long setBack = Math.max(0, lastSkew - node.clockSkew());
        if (!syncs("everysec") || node.isDiskFull() || node.diskLatency() > 0 || now - lastRound > LONGEST_SLEEP_MS
                || setBack > 0) {
            healthySince = Math.max(healthySince, now) + setBack;
        }
        lastRound = now;
        lastSkew = node.clockSkew();
        while (promised < latest() && Math.max(healthySince, states.get(promised + 1).time()) < now - EVERYSEC_MS) {
            promise(promised + 1, "appendfsync everysec");
        }
    }

    void stopping(boolean losesPower, boolean isInRound) {
        if (!losesPower) {
            promise(written, "a completed write to the AOF");
        }
        if (isInRound) {
            changed();
        } else if (isLogging() && promised == latest() && !node.inspector().hasUnwrittenAof()) {
            promisedData = Optional.of(node.inspector().digests());
        }
    }

    /// The node has loaded its files and not yet run a command. A changed `appendonly` makes it load other files.
    void recovered() {
        boolean usedAof = usesAof;
        usesAof = node.inspector().setting("appendonly").equals("yes");
        if (usesAof == usedAof) {
            IntStream.range(0, empty.size()).forEach(this::checkLength);
            promisedData.map(data -> world.datasets.difference(data, node.inspector().digests()))
                    .filter(keys -> !keys.isEmpty()).ifPresent(keys -> violate("different data in " + keys));
        }
        promisedData = Optional.empty();
        isReplacingRdb = false;
        changed();
        promise(latest(), "its previous restart");
    }

    private void checkLength(int key) {
        long min = states.stream().skip(promised).mapToLong(state -> state.lengths().get(key)).min().orElseThrow();
        long length = length(key);
        if (length < min) {
            violate(load.keys().get(key) + " of length " + length + " instead of " + min);
        }
    }

    private void violate(String outcome) {
        world.violate("durability: " + node.name + " restarted with " + outcome + ", despite " + promise);
    }

    /// Why a restart may have lost the latest writes.
    String loss() {
        return node.name + (usesAof ? " restarted, and its AOF did not have that write on disk yet"
                : " restarted without an AOF");
    }
}
