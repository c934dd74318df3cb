package readis.storage;

import readis.protocol.command.Session;

/// What a command asks before it takes far more memory than its request did. A keyspace has no limit by itself.
public interface MemoryLimit {

    MemoryLimit NONE = new MemoryLimit() {
        @Override
        public long room() {
            return Long.MAX_VALUE;
        }

        @Override
        public boolean mayRefuseResult(Session session) {
            return false;
        }
    };

    /// How many more bytes fit; negative above the limit.
    long room();

    /// Whether the running command of `session` may fail because a result that it has built does not fit.
    boolean mayRefuseResult(Session session);
}
