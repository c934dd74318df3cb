package readis.security;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongSupplier;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.command.InfoPage;

/// ACL LOG: the recent denials. A denial that repeats within a minute increments its entry's count, so a client in a retry
/// loop does not push out the other entries.
///
/// Owned by the command thread.
final class AccessLog {

    private static final int COMPARED = 10;
    private static final long SAME_MS = 60_000;
    private static final double MS_PER_SECOND = 1000;

    /// Where the command came from.
    enum Context { TOPLEVEL, MULTI, LUA, MODULE }

    /// The fields that must be equal for two denials to share an entry.
    record Refusal(Denial.Reason reason, Context context, Bytes object, Bytes user) {
    }

    /// @param created the time of the first denial, in Unix ms
    /// @param updated the time of the latest one
    private record Entry(Refusal refusal, long id, long count, long created, long updated, Bytes client) {

        Reply reply(long now) {
            return new Reply.Map(List.of(
                    Reply.entry("count", Reply.integer(count)),
                    Reply.entry("reason", Reply.bulk(refusal.reason().label())),
                    Reply.entry("context", Reply.bulk(refusal.context().name().toLowerCase(Locale.ROOT))),
                    Reply.entry("object", Reply.bulk(refusal.object())),
                    Reply.entry("username", Reply.bulk(refusal.user())),
                    Reply.entry("age-seconds", new Reply.Double((now - updated) / MS_PER_SECOND)),
                    Reply.entry("client-info", Reply.bulk(client)),
                    Reply.entry("entry-id", Reply.integer(id)),
                    Reply.entry("timestamp-created", Reply.integer(created)),
                    Reply.entry("timestamp-last-updated", Reply.integer(updated))));
        }
    }

    private final InstantSource clock;
    private final LongSupplier limit;
    private final List<Entry> entries = new ArrayList<>();
    private final Map<Denial.Reason, Long> counts = new EnumMap<>(Denial.Reason.class);
    private long nextId;

    /// @param limit how many entries are kept: `acllog-max-len`
    AccessLog(InstantSource clock, LongSupplier limit) {
        this.clock = clock;
        this.limit = limit;
    }

    /// Records a denial. `client` is the client's line in CLIENT LIST.
    void add(Refusal refusal, Bytes client) {
        counts.merge(refusal.reason(), 1L, Long::sum);
        long now = clock.millis();
        for (int i = 0; i < Math.min(COMPARED, entries.size()); i++) {
            Entry entry = entries.get(i);
            if (entry.refusal().equals(refusal) && Math.abs(now - entry.updated()) <= SAME_MS) {
                entries.remove(i);
                entries.addFirst(new Entry(refusal, entry.id(), entry.count() + 1, entry.created(), now, client));
                return;
            }
        }
        entries.addFirst(new Entry(refusal, nextId++, 1, now, now, client));
        while (entries.size() > limit.getAsLong()) {
            entries.removeLast();
        }
    }

    /// The latest entries, newest first.
    Reply latest(long count) {
        long now = clock.millis();
        return new Reply.Array(entries.stream().limit(Math.max(0, count)).map(entry -> entry.reply(now)).toList());
    }

    void clear() {
        entries.clear();
    }

    void report(InfoPage page) {
        page.add("Stats", "acl_access_denied_auth", count(Denial.Reason.AUTH));
        page.add("Stats", "acl_access_denied_cmd", count(Denial.Reason.COMMAND));
        page.add("Stats", "acl_access_denied_key", count(Denial.Reason.KEY));
        page.add("Stats", "acl_access_denied_channel", count(Denial.Reason.CHANNEL));
    }

    private long count(Denial.Reason reason) {
        return counts.getOrDefault(reason, 0L);
    }
}
