package readis.server.check.model;

import java.util.Optional;

/// What a server does beyond its commands because of its flags, and the faults that it meets there.
sealed interface Role permits Role.Plain, LogRole, MasterRole, ReplicaRole, ClusterRole {

    /// Adds the lines for a step that belongs to this role, or none if it does not apply just now.
    ///
    /// @return false if the step is not one of this role's
    boolean perform(String step);

    /// Called once before each ordinary request. Returns the error that the server must reply instead of running it.
    Optional<String> refusal(Request request);

    /// Whether all correct servers agree on what this request does inside a transaction.
    default boolean isSpecifiedInTransaction(Request request) {
        return true;
    }

    /// Called when a client disconnects.
    default void forget(int client) {
    }

    /// A server without flags.
    record Plain() implements Role {

        @Override
        public boolean perform(String step) {
            return false;
        }

        @Override
        public Optional<String> refusal(Request request) {
            return Optional.empty();
        }
    }
}
