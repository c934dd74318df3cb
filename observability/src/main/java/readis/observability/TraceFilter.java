package readis.observability;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.protocol.command.AllowedKeys;
import readis.protocol.command.CommandTable;

/// Limits a [RequestTrace] to the keys that its user may read. A request can touch others: it may be refused, write without
/// reading, or evict another user's keys.
public final class TraceFilter {

    private final CommandTable table;
    private final AllowedKeys readable;
    private final Set<Bytes> arguments;

    public TraceFilter(CommandTable table, Request request, AllowedKeys readable) {
        this.table = table;
        this.readable = readable;
        arguments = showsRequest(request) ? new HashSet<>(request.words()) : Set.of();
    }

    boolean showsKey(Bytes key) {
        return readable.contains(key);
    }

    /// A lookup may also be for a field or a member, which the request names beside its keys.
    boolean showsLookup(Bytes name) {
        return showsKey(name) || arguments.contains(name);
    }

    boolean showsRequest(Request request) {
        return readable.isEveryKey() || table.findReplayed(request).flatMap(command -> command.keyPositions(request))
                .orElse(List.of()).stream().map(request::word).allMatch(this::showsKey);
    }
}
