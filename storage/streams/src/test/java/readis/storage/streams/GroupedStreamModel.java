package readis.storage.streams;

import static readis.storage.streams.GroupRequest.idReply;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import readis.protocol.Reply;

/// A stream with consumer groups, as a sorted set of IDs and a [GroupModel] per group. The n-th entry has the ID `0-n`, and
/// every entry is `f v`: [StreamModel] covers other IDs and contents. An error is only its code.
final class GroupedStreamModel {

    static final Reply ERROR = Reply.error("ERR");
    private static final Reply NO_GROUP = Reply.error("NOGROUP");
    private static final Reply NOT_FOUND = Reply.integer(-1);
    private static final Reply DELETED = Reply.integer(1);
    private static final Reply STILL_NEEDED = Reply.integer(2);

    private final NavigableSet<Integer> ids = new TreeSet<>();
    private final Map<String, GroupModel> groups = new TreeMap<>();
    private boolean exists;
    private int added;
    private int maxDeleted;

    /// The reply to a command that names only this stream.
    Reply answer(GroupRequest request) {
        return switch (request.word(0)) {
            case "XADD" -> add(request);
            case "XTRIM" -> Reply.integer(trim(request));
            case "XDEL" -> Reply.integer(request.ids(2).stream().filter(id -> delete(id, request).equals(DELETED)).count());
            case "XDELEX" -> forEachId(request, id -> delete(id, request));
            case "XACKDEL" -> forEachId(request, id -> acknowledgeAndDelete(id, request));
            case "XACK" -> Reply.integer(request.ids(3).stream().filter(id -> acknowledge(request.word(2), id)).count());
            case "XCLAIM" -> inGroup(request.word(2), group -> group.claim(request));
            case "XAUTOCLAIM" -> inGroup(request.word(2), group -> group.autoclaim(request));
            case "XPENDING" -> inGroup(request.word(2),
                    group -> request.words().size() == 3 ? group.pendingSummary() : group.pendingRange(request));
            case "XGROUP" -> exists || request.has("MKSTREAM") ? manageGroup(request.word(3), request) : ERROR;
            case "XINFO" -> exists ? info(request) : ERROR;
            default -> throw new IllegalArgumentException(request.toString());
        };
    }

    /// `XREADGROUP GROUP group consumer ... STREAMS key... id...`, whose streams must all have the group.
    static Reply readGroup(GroupRequest request, Map<String, GroupedStreamModel> streams) {
        int firstKey = request.after("STREAMS");
        int firstId = (firstKey + request.words().size()) / 2;
        List<String> keys = request.words().subList(firstKey, firstId);
        if (!keys.stream().allMatch(key -> streams.get(key).groups.containsKey(request.word(2)))) {
            return NO_GROUP;
        }
        long count = request.limit(Long.MAX_VALUE);
        List<Reply> found = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            GroupModel group = streams.get(keys.get(i)).groups.get(request.word(2));
            boolean isHistory = !request.word(firstId + i).equals(">");
            List<Reply> entries = isHistory
                    ? group.readHistory(request.word(3), count, request.id(firstId + i), request.now())
                    : group.readNew(request.word(3), count, request);
            if (isHistory || !entries.isEmpty()) {
                found.add(Reply.array(Reply.bulk(keys.get(i)), new Reply.Array(entries)));
            }
        }
        return found.isEmpty() ? Reply.NULL_ARRAY : new Reply.Array(found);
    }

    private Reply add(GroupRequest request) {
        if (!exists && request.has("NOMKSTREAM")) {
            return Reply.NULL;
        }
        exists = true;
        ids.add(++added);
        if (request.has("MAXLEN") || request.has("MINID")) {
            trim(request);
        }
        return idReply(added);
    }

    /// The threshold follows `=` or `~`. Trimming counts as a deletion only where it leaves a gap.
    private int trim(GroupRequest request) {
        int threshold = request.after(request.has("~") ? "~" : "=");
        int removed = 0;
        for (int id : List.copyOf(ids)) {
            boolean isExcess = request.has("MAXLEN") ? ids.size() > request.number(threshold) : id < request.id(threshold);
            if (isExcess && removed < request.option("LIMIT", Long.MAX_VALUE) && release(id, request)) {
                maxDeleted = id > ids.first() ? Math.max(maxDeleted, id) : maxDeleted;
                ids.remove(id);
                removed++;
            }
        }
        return removed;
    }

    private Reply delete(int id, GroupRequest request) {
        if (!release(id, request)) {
            return STILL_NEEDED;
        }
        if (!ids.remove(id)) {
            return NOT_FOUND;
        }
        maxDeleted = Math.max(maxDeleted, id);
        return DELETED;
    }

    /// Whether an entry may be removed. ACKED waits for every group, DELREF acknowledges for them, and KEEPREF ignores them.
    private boolean release(int id, GroupRequest request) {
        if (request.has("DELREF")) {
            groups.values().forEach(group -> group.acknowledge(id));
        }
        return !request.has("ACKED") || groups.values().stream().noneMatch(group -> group.needs(id));
    }

    private Reply acknowledgeAndDelete(int id, GroupRequest request) {
        if (!acknowledge(request.word(2), id)) {
            return NOT_FOUND;
        }
        return delete(id, request).equals(STILL_NEEDED) ? STILL_NEEDED : DELETED;
    }

    private boolean acknowledge(String group, int id) {
        return groups.containsKey(group) && groups.get(group).acknowledge(id);
    }

    private static Reply forEachId(GroupRequest request, Function<Integer, Reply> action) {
        return new Reply.Array(request.ids(request.after("IDS") + 1).stream().map(action).toList());
    }

    private Reply inGroup(String name, Function<GroupModel, Reply> action) {
        return groups.containsKey(name) ? action.apply(groups.get(name)) : NO_GROUP;
    }

    private Reply manageGroup(String name, GroupRequest request) {
        exists = true;
        return switch (request.word(1)) {
            case "CREATE" -> groups.putIfAbsent(name, new GroupModel(this)) == null ? setId(groups.get(name), request)
                    : Reply.error("BUSYGROUP");
            case "SETID" -> inGroup(name, group -> setId(group, request));
            case "DESTROY" -> Reply.flag(groups.remove(name) != null);
            case "CREATECONSUMER" ->
                    inGroup(name, group -> Reply.flag(group.createConsumer(request.word(4), request.now())));
            case "DELCONSUMER" -> inGroup(name, group -> Reply.integer(group.deleteConsumer(request.word(4))));
            default -> throw new IllegalArgumentException(request.toString());
        };
    }

    private Reply setId(GroupModel group, GroupRequest request) {
        group.moveTo(request.has("$") ? added : request.id(4), request.option("ENTRIESREAD", GroupModel.UNKNOWN));
        return Reply.OK;
    }

    private Reply info(GroupRequest request) {
        return switch (request.word(1)) {
            case "GROUPS" -> forEachGroup(name -> groups.get(name).info(name));
            case "CONSUMERS" -> inGroup(request.word(3), group -> group.consumersInfo(request.now()));
            default -> streamInfo(request);
        };
    }

    /// `XINFO STREAM key [FULL [COUNT count]]`
    private Reply streamInfo(GroupRequest request) {
        List<Reply.Entry> fields = new ArrayList<>(List.of(
                Reply.entry("length", Reply.integer(ids.size())),
                Reply.entry("last-generated-id", idReply(added)),
                Reply.entry("max-deleted-entry-id", idReply(maxDeleted)),
                Reply.entry("entries-added", Reply.integer(added)),
                Reply.entry("recorded-first-entry-id", idReply(ids.isEmpty() ? 0 : ids.first()))));
        if (request.has("FULL")) {
            long count = request.limit(10);
            fields.add(Reply.entry("entries", new Reply.Array(ids.stream().limit(count).map(this::entry).toList())));
            fields.add(Reply.entry("groups", forEachGroup(name -> groups.get(name).fullInfo(name, count))));
        } else {
            fields.add(Reply.entry("groups", Reply.integer(groups.size())));
            fields.add(Reply.entry("first-entry", ids.isEmpty() ? Reply.NULL : entry(ids.first())));
            fields.add(Reply.entry("last-entry", ids.isEmpty() ? Reply.NULL : entry(ids.last())));
        }
        return new Reply.Map(fields);
    }

    private Reply forEachGroup(Function<String, Reply> info) {
        return new Reply.Array(groups.keySet().stream().map(info).toList());
    }

    boolean exists() {
        return exists;
    }

    NavigableSet<Integer> ids() {
        return ids;
    }

    int added() {
        return added;
    }

    /// An entry in a reply. A deleted one has no fields.
    Reply entry(int id) {
        return Reply.array(idReply(id), ids.contains(id) ? Reply.array(Reply.bulk("f"), Reply.bulk("v")) : Reply.NULL_ARRAY);
    }

    boolean hasGaps() {
        return maxDeleted > ids.first();
    }

    boolean isCompleteFrom(int id) {
        return id >= ids.first() && id > maxDeleted;
    }

    /// How many entries were added up to this ID. Redis does not scan a stream for that, so it knows it only at the ends.
    long countUpTo(int id) {
        return id == added || (id == ids.first() && !hasGaps()) ? id : GroupModel.UNKNOWN;
    }
}
