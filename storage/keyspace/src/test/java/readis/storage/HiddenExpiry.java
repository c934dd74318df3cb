package readis.storage;

import java.time.InstantSource;

/// The policy of a replica: an expired key is hidden, and stays until the master deletes it.
public record HiddenExpiry(InstantSource clock) implements DeadlinePolicy {

    @Override
    public boolean isDead(long deadline) {
        return clock.millis() > deadline;
    }

    @Override
    public boolean killsAtOnce() {
        return false;
    }

    @Override
    public boolean mayBury() {
        return false;
    }
}
