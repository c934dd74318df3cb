package readis.sentinel;

import readis.sentinel.FailoverState.Idle;

/// The current [FailoverState] of one master, with its timers.
final class FailoverAttempt {

    /// The `failover-timeout` option.
    long timeout;
    /// When this sentinel last started a failover or voted for another, plus jitter; 0 if it may start one at once.
    long startedAt;
    /// The [#startedAt] for which the retry delay has already been logged.
    long delayLoggedFor;
    /// Whether SENTINEL FAILOVER started this attempt, which then needs no votes.
    boolean isForced;
    private FailoverState state = new Idle();
    private long enteredAt;

    FailoverAttempt(long timeout) {
        this.timeout = timeout;
    }

    FailoverState state() {
        return state;
    }

    boolean isInProgress() {
        return !(state instanceof Idle);
    }

    /// @throws IllegalStateException if `next` cannot follow the current state
    void enter(FailoverState next, long now) {
        if (!next.canFollow(state)) {
            throw new IllegalStateException("illegal failover transition from " + state + " to " + next);
        }
        state = next;
        enteredAt = now;
        isForced &= isInProgress();
    }

    /// Whether the current state has lasted longer than `failover-timeout`.
    boolean hasTimedOut(long now) {
        return now - enteredAt > timeout;
    }
}
