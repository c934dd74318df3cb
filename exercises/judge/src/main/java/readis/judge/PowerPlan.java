package readis.judge;

/// Decides at which of a [Node]'s operations the power fails.
final class PowerPlan {

    private static final long FLICKER_PERIOD_MS = 100;
    private static final int MAX_FLICKERS_PER_PERIOD = 10;

    /// What is counted.
    enum Trigger {
        /// Messages, replies and disk operations.
        OPERATIONS,
        /// Appends to a file. The last one is torn.
        APPENDS,
        /// Renames, deletions and truncations, which is where a change of several files can be caught halfway.
        CLEANUPS,
        /// Operations, once a snapshot has been saved or loaded.
        SNAPSHOT
    }

    /// Whether the power fails, and returns at once, whenever the node has answered a message.
    boolean flickers;
    private Trigger trigger = Trigger.OPERATIONS;
    /// How many more of the trigger's events there are before the power fails; 0 for no limit.
    private int countdown;
    private long flickerPeriod;
    private int flickerCount;

    void failAfter(int count, Trigger events) {
        countdown = count;
        trigger = events;
    }

    void cancelCountdown() {
        countdown = 0;
    }

    boolean isSteady() {
        return !flickers && countdown == 0;
    }

    void didSnapshot() {
        if (trigger == Trigger.SNAPSHOT) {
            trigger = Trigger.OPERATIONS;
        }
    }

    /// Counts an event, and returns whether it was the last.
    boolean failsAt(Trigger event) {
        return trigger == event && countdown > 0 && --countdown == 0;
    }

    /// Counts an answer. Without a limit, a protocol that sends messages when it starts would restart its peers in a growing
    /// avalanche.
    boolean flickersAt(long now) {
        if (!flickers) {
            return false;
        }
        flickerCount = flickerPeriod == now / FLICKER_PERIOD_MS ? flickerCount + 1 : 1;
        flickerPeriod = now / FLICKER_PERIOD_MS;
        return flickerCount <= MAX_FLICKERS_PER_PERIOD;
    }
}
