package readis.sentinel;

import java.util.EnumSet;
import java.util.Set;
import readis.sentinel.SentinelAction.Level;

/// Fault injection: crashes the sentinel at chosen points of a failover (SENTINEL SIMULATE-FAILURE).
final class CrashPlan {

    enum Point { AFTER_ELECTION, AFTER_PROMOTION }

    private final SentinelState state;
    private final Set<Point> points = EnumSet.noneOf(Point.class);

    CrashPlan(SentinelState state) {
        this.state = state;
    }

    void clear() {
        points.clear();
    }

    void add(Point point) {
        points.add(point);
        state.log(Level.WARNING, "Failure simulation: this Sentinel will crash "
                + (point == Point.AFTER_ELECTION ? "after being successfully elected as failover leader"
                        : "after promoting the selected replica to master"));
    }

    /// The value of `sentinel_simulate_failure_flags` in INFO.
    int bits() {
        return points.stream().mapToInt(point -> point == Point.AFTER_ELECTION ? 1 : 2).sum();
    }

    void reach(Point point) {
        if (points.contains(point)) {
            state.log(Level.WARNING, "Sentinel CRASH because of SENTINEL simulate-failure");
            state.act(new SentinelAction.Crash());
        }
    }
}
