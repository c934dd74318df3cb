package readis.storage.streams;

import static readis.storage.streams.GroupRequest.idReply;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import readis.protocol.Reply;

/// A consumer group as a position in the stream and one sorted map of pending entries. [GroupedStreamModel] has the stream.
final class GroupModel {

    static final long UNKNOWN = -1;

    private record Pending(int id, String owner, long deliveredAt, long deliveries) {
    }

    private final GroupedStreamModel stream;
    private final TreeMap<Integer, Pending> pending = new TreeMap<>();
    /// When each consumer last tried to read or claim.
    private final Map<String, Long> seenAt = new TreeMap<>();
    /// When an entry last became pending for a consumer.
    private final Map<String, Long> activeAt = new TreeMap<>();
    private int lastDelivered;
    private long entriesRead;

    GroupModel(GroupedStreamModel stream) {
        this.stream = stream;
    }

    void moveTo(int id, long read) {
        lastDelivered = id;
        entriesRead = read;
    }

    boolean createConsumer(String name, long now) {
        return seenAt.putIfAbsent(name, now) == null;
    }

    /// Returns how many pending entries go with the consumer.
    long deleteConsumer(String name) {
        seenAt.remove(name);
        activeAt.remove(name);
        return pendingFor(name).stream().filter(entry -> acknowledge(entry.id())).count();
    }

    boolean acknowledge(int id) {
        return pending.remove(id) != null;
    }

    /// Whether the group has yet to read or to acknowledge the entry.
    boolean needs(int id) {
        return id > lastDelivered || pending.containsKey(id);
    }

    /// XREADGROUP with the ID `>`.
    List<Reply> readNew(String consumer, long count, GroupRequest request) {
        seenAt.put(consumer, request.now());
        List<Integer> ids = stream.ids().tailSet(lastDelivered, false).stream().limit(count).toList();
        for (int id : ids) {
            moveTo(id, isCounterValid() ? entriesRead + 1 : stream.countUpTo(id));
            if (!request.has("NOACK")) {
                pending.put(id, new Pending(id, consumer, request.now(), 1));
                activeAt.put(consumer, request.now());
            }
        }
        return ids.stream().map(stream::entry).toList();
    }

    /// XREADGROUP with any other ID. A deleted entry is listed, but does not count as delivered again.
    List<Reply> readHistory(String consumer, long count, int after, long now) {
        seenAt.put(consumer, now);
        List<Pending> history = pendingFor(consumer).stream().filter(entry -> entry.id() > after).limit(count).toList();
        for (Pending entry : history) {
            if (stream.ids().contains(entry.id())) {
                pending.put(entry.id(), new Pending(entry.id(), consumer, now, entry.deliveries() + 1));
            }
        }
        return history.stream().map(entry -> stream.entry(entry.id())).toList();
    }

    /// `XCLAIM key group consumer min-idle-time id...`
    Reply claim(GroupRequest request) {
        seenAt.put(request.word(3), request.now());
        if (request.has("LASTID")) {
            lastDelivered = Math.max(lastDelivered, request.id(request.after("LASTID")));
        }
        List<Reply> claimed = new ArrayList<>();
        for (int id : request.ids(5)) {
            if (!stream.ids().contains(id)) {
                pending.remove(id);
            } else if (pending.containsKey(id) ? isIdle(id, request) : request.has("FORCE")) {
                claimed.add(transfer(id, request));
            }
        }
        return new Reply.Array(claimed);
    }

    /// `XAUTOCLAIM key group consumer min-idle-time start`, which examines at most ten times COUNT entries.
    Reply autoclaim(GroupRequest request) {
        seenAt.put(request.word(3), request.now());
        long count = request.option("COUNT", 100);
        List<Reply> claimed = new ArrayList<>();
        List<Reply> deleted = new ArrayList<>();
        int examined = 0;
        for (int id : List.copyOf(pending.tailMap(request.start(5)).keySet())) {
            if (claimed.size() + deleted.size() == count || examined == 10 * count) {
                return Reply.array(idReply(id), new Reply.Array(claimed), new Reply.Array(deleted));
            }
            examined++;
            if (!stream.ids().contains(id)) {
                pending.remove(id);
                deleted.add(idReply(id));
            } else if (isIdle(id, request)) {
                claimed.add(transfer(id, request));
            }
        }
        return Reply.array(idReply(0), new Reply.Array(claimed), new Reply.Array(deleted));
    }

    private boolean isIdle(int id, GroupRequest claim) {
        return claim.now() - pending.get(id).deliveredAt() >= claim.number(4);
    }

    private Reply transfer(int id, GroupRequest claim) {
        long deliveries = (pending.containsKey(id) ? pending.get(id).deliveries() : 1) + (claim.has("JUSTID") ? 0 : 1);
        long time = claim.option("TIME", claim.now() - claim.option("IDLE", 0));
        long deliveredAt = time < 0 || time > claim.now() ? claim.now() : time;
        pending.put(id, new Pending(id, claim.word(3), deliveredAt, claim.option("RETRYCOUNT", deliveries)));
        activeAt.put(claim.word(3), claim.now());
        return claim.has("JUSTID") ? idReply(id) : stream.entry(id);
    }

    /// `XPENDING key group`
    Reply pendingSummary() {
        if (pending.isEmpty()) {
            return Reply.array(Reply.integer(0), Reply.NULL, Reply.NULL, Reply.NULL_ARRAY);
        }
        List<Reply> owners = seenAt.keySet().stream().filter(name -> !pendingFor(name).isEmpty())
                .<Reply>map(name -> Reply.array(Reply.bulk(name), Reply.bulk("" + pendingFor(name).size()))).toList();
        return Reply.array(Reply.integer(pending.size()), idReply(pending.firstKey()), idReply(pending.lastKey()),
                new Reply.Array(owners));
    }

    /// `XPENDING key group [IDLE min-idle-time] start end count [consumer]`
    Reply pendingRange(GroupRequest request) {
        int start = request.has("IDLE") ? 5 : 3;
        boolean hasConsumer = request.words().size() > start + 3;
        return new Reply.Array(pending.values().stream()
                .filter(entry -> entry.id() >= request.start(start) && entry.id() <= request.end(start + 1))
                .filter(entry -> request.now() - entry.deliveredAt() >= request.option("IDLE", 0))
                .filter(entry -> !hasConsumer || entry.owner().equals(request.word(start + 3)))
                .limit(Math.max(0, request.number(start + 2)))
                .<Reply>map(entry -> Reply.array(idReply(entry.id()), Reply.bulk(entry.owner()),
                        Reply.integer(request.now() - entry.deliveredAt()), Reply.integer(entry.deliveries())))
                .toList());
    }

    private List<Pending> pendingFor(String consumer) {
        return pending.values().stream().filter(entry -> entry.owner().equals(consumer)).toList();
    }

    /// The group can keep counting the entries that it reads while nothing is missing from its position onward.
    private boolean isCounterValid() {
        return entriesRead != UNKNOWN && stream.isCompleteFrom(lastDelivered);
    }

    private Reply lag() {
        if (stream.ids().isEmpty() || (lastDelivered < stream.ids().first() && !stream.hasGaps())) {
            return Reply.integer(stream.ids().size());
        }
        long read = isCounterValid() ? entriesRead : stream.countUpTo(lastDelivered);
        return read == UNKNOWN ? Reply.NULL : Reply.integer(stream.added() - read);
    }

    /// The group's element of XINFO GROUPS.
    Reply info(String name) {
        return new Reply.Map(List.of(
                Reply.entry("name", Reply.bulk(name)),
                Reply.entry("consumers", Reply.integer(seenAt.size())),
                Reply.entry("pending", Reply.integer(pending.size())),
                Reply.entry("last-delivered-id", idReply(lastDelivered)),
                Reply.entry("entries-read", entriesRead == UNKNOWN ? Reply.NULL : Reply.integer(entriesRead)),
                Reply.entry("lag", lag())));
    }

    /// XINFO CONSUMERS.
    Reply consumersInfo(long now) {
        return new Reply.Array(seenAt.keySet().stream().<Reply>map(name -> new Reply.Map(List.of(
                Reply.entry("name", Reply.bulk(name)),
                Reply.entry("pending", Reply.integer(pendingFor(name).size())),
                Reply.entry("idle", Reply.integer(now - seenAt.get(name))),
                Reply.entry("inactive", Reply.integer(activeAt.containsKey(name) ? now - activeAt.get(name) : -1)))))
                .toList());
    }

    /// The group's element of XINFO STREAM FULL, which lists at most `count` pending entries in each list.
    Reply fullInfo(String name, long count) {
        List<Reply> entries = pending.values().stream().limit(count).<Reply>map(entry -> Reply.array(idReply(entry.id()),
                Reply.bulk(entry.owner()), Reply.integer(entry.deliveredAt()), Reply.integer(entry.deliveries()))).toList();
        List<Reply> consumers = seenAt.keySet().stream().map(consumer -> fullConsumerInfo(consumer, count)).toList();
        return new Reply.Map(List.of(
                Reply.entry("name", Reply.bulk(name)),
                Reply.entry("last-delivered-id", idReply(lastDelivered)),
                Reply.entry("entries-read", entriesRead == UNKNOWN ? Reply.NULL : Reply.integer(entriesRead)),
                Reply.entry("lag", lag()),
                Reply.entry("pel-count", Reply.integer(pending.size())),
                Reply.entry("pending", new Reply.Array(entries)),
                Reply.entry("consumers", new Reply.Array(consumers))));
    }

    private Reply fullConsumerInfo(String name, long count) {
        List<Reply> entries = pendingFor(name).stream().limit(count).<Reply>map(entry -> Reply.array(idReply(entry.id()),
                Reply.integer(entry.deliveredAt()), Reply.integer(entry.deliveries()))).toList();
        return new Reply.Map(List.of(
                Reply.entry("name", Reply.bulk(name)),
                Reply.entry("seen-time", Reply.integer(seenAt.get(name))),
                Reply.entry("active-time", Reply.integer(activeAt.getOrDefault(name, -1L))),
                Reply.entry("pel-count", Reply.integer(pendingFor(name).size())),
                Reply.entry("pending", new Reply.Array(entries))));
    }
}
