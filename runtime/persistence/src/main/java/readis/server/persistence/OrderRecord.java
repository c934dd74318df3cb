package readis.server.persistence;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import readis.persistence.aof.AofExtent;

/// The content of the file in which the [OrderStore] records whether the snapshot or the AOF has the newer data:
///
///     order=LOGGING aof-base=2 aof-bytes=187 snapshot=5f3a09c1
///
/// @param base the number of the AOF's base at the time
/// @param bytes the size of the AOF at the time
/// @param snapshot a fingerprint of the snapshot at the time
record OrderRecord(Order order, long base, long bytes, String snapshot) {

    private static final Pattern LINE = Pattern.compile(
            "order=(AOF_NEWER|SNAPSHOT_NEWER|LOGGING|NEITHER) aof-base=(\\d{1,18}) aof-bytes=(\\d{1,18}) snapshot=(\\w+)\n");

    enum Order {
        AOF_NEWER,
        SNAPSHOT_NEWER,
        /// Neither is newer yet, but the AOF is on. It becomes newer by growing, so a write need not update the record.
        LOGGING,
        /// They have the same data, or their order is unknown.
        NEITHER
    }

    /// Empty if a crash has torn the text.
    static Optional<OrderRecord> parse(String text) {
        Matcher fields = LINE.matcher(text);
        return !fields.matches() ? Optional.empty() : Optional.of(new OrderRecord(Order.valueOf(fields.group(1)),
                Long.parseLong(fields.group(2)), Long.parseLong(fields.group(3)), fields.group(4)));
    }

    String text() {
        return "order=%s aof-base=%s aof-bytes=%s snapshot=%s\n".formatted(order, base, bytes, snapshot);
    }

    /// Whether the AOF continues the snapshot's data.
    boolean isContinuedByAof() {
        return order == Order.LOGGING || order == Order.AOF_NEWER;
    }

    /// What this record proves about the files as they are now: nothing, if one of them has been replaced.
    Order orderOf(AofExtent aof, String fingerprint) {
        if (aof.base() != base || !fingerprint.equals(snapshot)) {
            return Order.NEITHER;
        }
        boolean hasGrown = aof.bytes() > bytes;
        return switch (order) {
            case LOGGING -> hasGrown ? Order.AOF_NEWER : Order.NEITHER;
            case SNAPSHOT_NEWER -> hasGrown ? Order.NEITHER : Order.SNAPSHOT_NEWER; // Another program has appended.
            case AOF_NEWER, NEITHER -> order;
        };
    }
}
