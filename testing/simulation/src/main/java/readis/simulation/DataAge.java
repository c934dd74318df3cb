package readis.simulation;

import java.util.OptionalLong;

/// Checks that a cluster replica with old data does not stand for election (law SIM-11). Otherwise a failover could lose
/// everything, by promoting a replica that has just restarted empty, or has just come from another shard.
final class DataAge {

    /// A vote request can wait this many node timeouts for its link to connect.
    private static final long SLACK_TIMEOUTS = 2;

    private final World world;
    private final Node node;

    /// For how long the process has run without a link, by its own clock; empty if it has never had one. A pause does not
    /// count, because a vote request may already have been in its buffer.
    private OptionalLong age = OptionalLong.empty();
    private long lastRound;

    /// The shard with which the node last synced, or whose master it last was. A restart does not change it.
    private String dataShard = "";
    private boolean hasJustSynced;

    DataAge(World world, Node node) {
        this.world = world;
        this.node = node;
    }

    void roundEnded() {
        long now = world.now() + node.clockSkew();
        if (node.monitor.field("master_link_status").equals("up")) {
            age = OptionalLong.of(0);
        } else if (age.isPresent()) {
            age = OptionalLong.of(age.getAsLong() + Math.min(now - lastRound, Isolation.LONGEST_SLEEP_MS));
        }
        lastRound = now;
        if (hasJustSynced) {
            dataShard = world.lineage.shard(node.monitor.position().id());
        } else if (node.isMaster()) {
            dataShard = node.monitor.shard();
        }
        hasJustSynced = false;
    }

    /// A link can come up and break within one round.
    void logged(String line) {
        if (line.startsWith("Successful partial resynchronization") || line.endsWith("sync: Finished with success")) {
            age = OptionalLong.of(0);
            hasJustSynced = true;
        }
    }

    void stopping() {
        roundEnded();
        age = OptionalLong.empty();
    }

    /// The node asks for votes in a new epoch, and no operator has told it to.
    void requestedVotes() {
        long factor = number("cluster-replica-validity-factor");
        long bound = number("repl-ping-replica-period") * 1000
                + number("cluster-node-timeout") * (1 + factor + SLACK_TIMEOUTS);
        if (factor > 0 && (age.isEmpty() || age.getAsLong() > bound)) {
            world.violate("selection: %s asked for votes although it has had no link to its master %s".formatted(node.name,
                    age.isEmpty() ? "since it started" : "for " + age.getAsLong() + " ms"));
        }
    }

    /// The node has won an election that no operator had forced.
    void elected() {
        if (!dataShard.equals(node.monitor.shard())) {
            world.violate("selection: %s was promoted in the shard of %s without having synced with it"
                    .formatted(node.name, node.monitor.shard()));
        }
    }

    private long number(String setting) {
        return Long.parseLong(node.inspector().setting(setting));
    }
}
