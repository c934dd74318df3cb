package readis.simulation;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Checks that a master stops accepting writes when it is cut off (law SIM-11). This bounds what a failover on the other
/// side of a partition can lose. Contact is measured by the messages that arrive.
final class Isolation {

    private record Start(long time, long skew) {
    }

    /// A longer gap between two rounds means that the process was paused or blocked.
    static final long LONGEST_SLEEP_MS = 150;

    /// Covers the ticks that detect a timeout, and the rounding of times to seconds in gossip and in `min-replicas-max-lag`.
    private static final long SLACK_MS = 1100;

    /// A restarted cluster master must leave this much time for the news that it has been replaced.
    private static final long WRITABLE_DELAY_MS = 2000;

    private final World world;
    private final Node node;
    private final Map<String, Long> lastContactByShard = new HashMap<>();
    private long steadySince;
    private long lastRound;
    private long lastSkew;

    /// When the node started, and with what clock skew; empty once it has been a replica.
    private Optional<Start> start = Optional.empty();

    Isolation(World world, Node node) {
        this.world = world;
        this.node = node;
    }

    void starting() {
        start = Optional.of(new Start(world.now(), node.clockSkew()));
    }

    /// A timeout can be trusted only while the process runs and its clock does not go back.
    void roundEnded() {
        long setBack = Math.max(0, lastSkew - node.clockSkew());
        if (world.now() - lastRound > LONGEST_SLEEP_MS || setBack > 0) {
            steadySince = Math.max(steadySince, world.now()) + setBack;
        }
        lastRound = world.now();
        lastSkew = node.clockSkew();
        if (node.monitor.field("role").equals("slave")) {
            start = Optional.empty();
        }
    }

    /// Gossip that does not suspect a node counts as contact too, because it postpones the next PING.
    void arrived(Node sender, BusMessage message) {
        lastContactByShard.put(sender.monitor.shard(), world.now());
        for (BusMessage.Gossip entry : message.gossip()) {
            if (!entry.isSuspected()) {
                world.clusterElections.node(entry.id())
                        .ifPresent(other -> lastContactByShard.put(other.monitor.shard(), world.now()));
            }
        }
    }

    /// The node has acknowledged a write that was sent at `time`.
    void accepted(long time) {
        long lag = number("min-replicas-max-lag") * 1000;
        long earliest = time - lag - SLACK_MS;
        long replicas = node.monitor.replicas.stream().filter(link -> link.lastContact() >= earliest).count();
        if (lag > 0 && steadySince < earliest && replicas < number("min-replicas-to-write")) {
            violate("only " + replicas + " replicas", time - earliest, "despite min-replicas-to-write");
        }
        if (world.isCluster()) {
            checkMajority(time, number("cluster-node-timeout") * 3 / 2 + SLACK_MS);
            start.filter(since -> since.time() <= time && since.skew() == node.clockSkew())
                    .ifPresent(since -> checkWritableDelay(world.now() - since.time()));
        }
    }

    private void checkWritableDelay(long uptime) {
        if (uptime < WRITABLE_DELAY_MS) {
            world.violate("isolation: " + node.name + " accepted a write " + uptime + " ms after it started as a master");
        }
    }

    private void checkMajority(long time, long bound) {
        long others = lastContactByShard.entrySet().stream()
                .filter(shard -> !shard.getKey().equals(node.monitor.shard()) && shard.getValue() >= time - bound).count();
        if (steadySince < time - bound && others + 1 < world.clusterElections.majority(node)) {
            violate("only " + others + " other shards", bound, "which is not a majority");
        }
    }

    private long number(String setting) {
        return Long.parseLong(node.inspector().setting(setting));
    }

    private void violate(String contacts, long millis, String rule) {
        world.violate("isolation: %s accepted a write after contact with %s in the last %s ms, %s"
                .formatted(node.name, contacts, millis, rule));
    }
}
