package readis.replication;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import readis.protocol.Request;
import readis.protocol.command.Command;

/// Remembers where each [StreamFeature] last occurs in the stream, so that no replica is sent bytes that it cannot apply
/// (law REP-16).
///
///     stream    SET .. SET .. HPEXPIREAT .. SET .. SET
///                    ^ a                ^ end   ^ b          Redis 7.2 may resume at b, but not at a
///
/// Owned by the command thread.
final class FeaturesInStream {

    private final ReplicationSettings settings;
    private final Dataset dataset;
    private final Map<StreamFeature, Long> ends = new EnumMap<>(StreamFeature.class);
    private final Map<Command, NewerOptions> options = new HashMap<>();

    FeaturesInStream(ReplicationSettings settings, Dataset dataset) {
        this.settings = settings;
        this.dataset = dataset;
    }

    /// Records a request of the unit that ends at offset `end`.
    void add(Request request, long end) {
        dataset.command(request)
                .flatMap(command -> StreamFeature.of(command, options.computeIfAbsent(command, NewerOptions::new), request))
                .ifPresent(feature -> ends.put(feature, end));
    }

    /// A feature after offset `from` that `replica` does not support.
    Optional<StreamFeature> obstacle(AttachedReplica replica, long from) {
        for (Map.Entry<StreamFeature, Long> last : ends.entrySet()) {
            if (last.getValue() > from && !last.getKey().isSupportedBy(replica, settings)) {
                return Optional.of(last.getKey());
            }
        }
        return Optional.empty();
    }

    /// A full sync has replaced the history, whose offsets may be lower.
    void clear() {
        ends.clear();
    }
}
