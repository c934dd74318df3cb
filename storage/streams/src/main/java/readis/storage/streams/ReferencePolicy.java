package readis.storage.streams;

import java.util.Optional;
import readis.protocol.Bytes;

/// What deleting an entry does about the consumer groups that still refer to it (Redis 8.2).
enum ReferencePolicy {
    /// Its ID stays in their pending lists, as after XDEL.
    KEEPREF,
    /// Its ID is removed from their pending lists.
    DELREF,
    /// The entry is deleted only if every group has read and acknowledged it.
    ACKED;

    static final String SYNTAX = "[condition=KEEPREF | DELREF | ACKED]@8.2.0";

    static Optional<ReferencePolicy> named(Bytes word) {
        for (ReferencePolicy policy : values()) {
            if (word.equalsIgnoreCase(policy.name())) {
                return Optional.of(policy);
            }
        }
        return Optional.empty();
    }
}
