package readis.storage.streams;

import java.util.OptionalLong;
import java.util.TreeMap;
import readis.protocol.Bytes;
import readis.storage.listpack.Listpack;

/// A stream that comes from a file: nodes in the order of their ids, then the marks, then the groups.
///
/// Each step is refused with an [IllegalArgumentException] when what it brings cannot be part of a stream.
public final class StreamBuilder {

    /// What is known of a pending entry before its consumer is.
    private record Delivery(long moment, long times) {
    }

    /// How many times its own size the fields and values of a node may take when it is taken apart (law PER-5). Each entry
    /// then gets a copy of the shared field names, and by default a node has at most 100 entries.
    private static final int MAX_EXPANSION = 100;
    private static final String DISORDER = "stream IDs are duplicated or not in order";

    private final StreamValue stream;
    private ConsumerGroup group;
    private Consumer consumer;
    private TreeMap<StreamId, Delivery> unclaimed = new TreeMap<>();

    /// @param limits for what will be added to it later
    public StreamBuilder(NodeLimits limits) {
        this.stream = new StreamValue(limits);
    }

    /// Adds a node behind all others.
    public void node(StreamId id, Listpack pack) {
        StreamNode node = StreamNode.read(id, pack)
                .orElseThrow(() -> new IllegalArgumentException("invalid stream node"));
        if (id.isAfter(node.id(node.first()))) {
            throw new IllegalArgumentException(DISORDER);
        }
        if (node.isAscending() && id.isAfter(stream.lastStored())) {
            stream.append(node);
        } else {
            insertLiveEntries(node, (long) MAX_EXPANSION * pack.byteSize());
        }
    }

    /// When XSETID lowers the last ID, Redis keeps the deleted entries above it, and XADD then stores smaller IDs after
    /// them. Such a node is taken apart, so that the stream is in order.
    private void insertLiveEntries(StreamNode node, long maxBytes) {
        long bytes = 0;
        for (int place = node.first(); place != StreamNode.NONE; place = node.next(place)) {
            if (!node.isDeleted(place)) {
                StreamEntry entry = node.entry(place);
                bytes += EntryLog.size(entry.words());
                if (bytes > maxBytes || !stream.insert(entry)) {
                    throw new IllegalArgumentException(DISORDER);
                }
            }
        }
    }

    /// How many entries the nodes have.
    public long length() {
        return stream.length();
    }

    /// Sets the marks.
    ///
    /// @param lastId the greatest id ever given
    public void mark(StreamId lastId, long entriesAdded, StreamId maxDeleted) {
        if (stream.lastPresent().isAfter(lastId)) {
            throw new IllegalArgumentException("a stream whose last id is not the greatest");
        }
        // XSETID must accept these when an AOF rewrite repeats them.
        long added = Math.max(Counters.loaded(entriesAdded), stream.length());
        stream.mark(lastId, added, maxDeleted.isAfter(lastId) ? lastId : maxDeleted);
    }

    /// Begins a group; the one before is complete.
    public void group(Bytes name, StreamId lastDelivered, long entriesRead) {
        complete();
        if (stream.group(name).isPresent()) {
            throw new IllegalArgumentException("two groups of one name");
        }
        stream.addGroup(name, lastDelivered,
                entriesRead == ConsumerGroup.UNKNOWN ? ConsumerGroup.UNKNOWN : Counters.loaded(entriesRead));
        group = stream.group(name).orElseThrow();
    }

    /// How many entries a group has read that is at `id`, as far as the marks tell it.
    public long entriesReadUpTo(StreamId id) {
        OptionalLong read = ReadCounter.upTo(id, stream);
        return read.orElse(ConsumerGroup.UNKNOWN);
    }

    /// An entry is pending in the group: whose it is comes later.
    public void pending(StreamId id, long deliveredAt, long deliveries) {
        if (unclaimed.put(id, new Delivery(deliveredAt, Counters.loaded(deliveries))) != null) {
            throw new IllegalArgumentException("an entry that is pending twice");
        }
    }

    /// Begins a consumer of the group.
    ///
    /// @param active when it last got something, or -1
    public void consumer(Bytes name, long seen, long active) {
        if (group.consumer(name).isPresent()) {
            throw new IllegalArgumentException("two consumers of one name");
        }
        consumer = group.add(name, seen);
        consumer.received(active);
    }

    /// The consumer has this entry, which is pending in the group.
    public void owned(StreamId id) {
        Delivery delivery = unclaimed.remove(id);
        if (delivery == null) {
            throw new IllegalArgumentException("a stream consumer's entry is not pending in its group, or is listed twice");
        }
        group.assign(id, consumer, delivery.moment(), delivery.times());
    }

    private void complete() {
        if (!unclaimed.isEmpty()) {
            throw new IllegalArgumentException("a pending entry has no consumer");
        }
    }

    /// The stream.
    public StreamValue build() {
        complete();
        return stream;
    }
}
