package readis.storage.streams;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.storage.Database;
import readis.storage.Effects;

/// Removes entries from one stream under a [ReferencePolicy]. The effects are XACK, XDEL and XTRIM as Redis 7.2 knows them.
record EntryRemoval(Database database, Effects effects, Bytes key, StreamValue stream, ReferencePolicy policy) {

    /// The result for one ID, with its code in the replies of XDELEX and XACKDEL.
    enum Outcome {
        NOT_FOUND(-1), DELETED(1), STILL_REFERENCED(2);

        final int code;

        Outcome(int code) {
            this.code = code;
        }
    }

    Outcome delete(StreamId id) {
        if (isUnread(id) || isUnacknowledged(id)) {
            return Outcome.STILL_REFERENCED;
        }
        dropReferences(id);
        if (!stream.delete(id)) {
            return Outcome.NOT_FOUND;
        }
        propagate(Bytes.of("XDEL"), key, id.bytes());
        return Outcome.DELETED;
    }

    Outcome acknowledgeAndDelete(Bytes group, StreamId id) {
        if (!acknowledge(group, id)) {
            return Outcome.NOT_FOUND;
        }
        return delete(id) == Outcome.STILL_REFERENCED ? Outcome.STILL_REFERENCED : Outcome.DELETED;
    }

    /// Removes the oldest entries that the policy permits, and returns their number.
    long trim(Trimming trimming) {
        long before = stream.length();
        if (policy == ReferencePolicy.KEEPREF) {
            trimPrefix(trimming);
        } else {
            List<StreamId> removable = removable(trimming);
            int prefix = prefixLength(removable);
            removable.subList(0, prefix).forEach(this::dropReferences);
            trimPrefix(new Trimming.ToLength(before - prefix, false, 0));
            // The others follow an entry that has to stay. Only XDEL can leave such holes.
            removable.subList(prefix, removable.size()).forEach(this::delete);
        }
        return before - stream.length();
    }

    private void trimPrefix(Trimming trimming) {
        if (stream.trim(trimming) > 0) {
            propagate(Bytes.of("XTRIM"), key, Bytes.of("MAXLEN"), Bytes.of(stream.length()));
        }
    }

    private List<StreamId> removable(Trimming trimming) {
        List<StreamId> ids = new ArrayList<>();
        EntryCursor cursor = stream.range(StreamId.MIN, StreamId.MAX);
        while (cursor.advance() && isExcess(cursor.id(), ids.size(), trimming) && !isUnread(cursor.id())) {
            if (!isUnacknowledged(cursor.id())) {
                ids.add(cursor.id());
            }
        }
        return ids;
    }

    private boolean isExcess(StreamId id, int removed, Trimming trimming) {
        return (trimming.limit() == 0 || removed < trimming.limit()) && switch (trimming) {
            case Trimming.ToLength toLength -> stream.length() - removed > toLength.length();
            case Trimming.ToId toId -> toId.least().isAfter(id);
        };
    }

    /// How many of `ids` are the stream's first entries, without a gap.
    private int prefixLength(List<StreamId> ids) {
        EntryCursor cursor = stream.range(StreamId.MIN, StreamId.MAX);
        int length = 0;
        while (length < ids.size() && cursor.advance() && cursor.id().equals(ids.get(length))) {
            length++;
        }
        return length;
    }

    private boolean isUnread(StreamId id) {
        return mustWaitForAny(group -> id.isAfter(group.lastDelivered()));
    }

    private boolean isUnacknowledged(StreamId id) {
        return mustWaitForAny(group -> group.pending(id).isPresent());
    }

    private boolean mustWaitForAny(Predicate<ConsumerGroup> needsEntry) {
        return policy == ReferencePolicy.ACKED && stream.groups().values().stream().anyMatch(needsEntry);
    }

    private void dropReferences(StreamId id) {
        if (policy == ReferencePolicy.DELREF) {
            stream.groups().keySet().forEach(group -> acknowledge(group, id));
        }
    }

    private boolean acknowledge(Bytes group, StreamId id) {
        boolean wasPending = stream.group(group).orElseThrow().settle(id);
        if (wasPending) {
            database.changedQuietly();
            propagate(Bytes.of("XACK"), key, group, id.bytes());
        }
        return wasPending;
    }

    private void propagate(Bytes... words) {
        effects.insteadOf(database.index(), Request.of(List.of(words)));
    }
}
