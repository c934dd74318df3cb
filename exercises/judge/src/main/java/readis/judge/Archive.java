package readis.judge;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import readis.judge.Network.Packet;

/// Old messages, delivered or not, that the network may still deliver.
///
/// Most messages are heartbeats, so a uniform sample would rarely contain a vote. This one keeps the first few and the
/// latest message of each kind from each partition of the network, and leaves out a message that repeats its predecessor.
final class Archive {

    /// A burst of writes has an acknowledgement for each.
    private static final int KEPT_REPLIES = 22;
    private static final int KEPT_REQUESTS = 2;
    private static final int REPLAYED_REPLIES = 160;
    private static final int REPLAYED_REQUESTS = 60;

    private record Key(Network.Kind kind, boolean isReply, int partition) {
    }

    private final Map<Key, List<Packet>> packets = new LinkedHashMap<>();
    private int partition;

    void beginPartition() {
        partition++;
    }

    /// @param isReply whether the sender has just had a message from the receiver
    void add(Packet packet, Network.Kind kind, boolean isReply) {
        List<Packet> alike = packets.computeIfAbsent(new Key(kind, isReply, partition), _ -> new ArrayList<>());
        if (alike.size() == (isReply ? KEPT_REPLIES : KEPT_REQUESTS)) {
            alike.removeLast();
        }
        if (alike.isEmpty() || !alike.getLast().bytes().equals(packet.bytes())) {
            alike.add(packet);
        }
    }

    /// A sample of the replies to a node, or of its other messages: half of the time oldest first, and otherwise shuffled.
    List<Packet> sample(int receiver, boolean isReply, RandomGenerator random) {
        List<Packet> sample = new ArrayList<>();
        packets.forEach((key, alike) -> {
            if (key.kind().to() == receiver && key.isReply() == isReply) {
                sample.addAll(alike);
            }
        });
        Collections.shuffle(sample, random);
        sample.subList(Math.min(isReply ? REPLAYED_REPLIES : REPLAYED_REQUESTS, sample.size()), sample.size()).clear();
        if (random.nextBoolean()) {
            sample.sort(Comparator.comparingLong(Packet::sent));
        }
        return sample;
    }
}
