package readis.judge;

import static readis.judge.Groups.names;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import readis.judge.Swarm.Feature;

/// The basic actions of the [Nemesis]. Each becomes a few steps of the script, or none if the run's [Swarm] leaves it out.
final class Controls {

    private final World world;
    private final Consumer<String> take;
    private final Swarm swarm;
    private final Groups groups;

    Controls(World world, Consumer<String> take, Swarm swarm, Groups groups) {
        this.world = world;
        this.take = take;
        this.swarm = swarm;
        this.groups = groups;
    }

    void step(String step) {
        take.accept(step);
    }

    long acknowledgedWrites() {
        return world.clients.acknowledgedWrites;
    }

    /// The node that has acknowledged a write last.
    Node serving() {
        return world.nodes.get(world.clients.leader);
    }

    void connect(List<Node> nodes) {
        restartCrashed();
        groups.informed = nodes;
        step("connect " + names(nodes));
    }

    /// Connects a leader, which is the first node, with its followers.
    void lead(List<Node> nodes) {
        runClocks(nodes.getFirst(), nodes);
        connect(nodes);
    }

    void restartCrashed() {
        if (!world.nodes.stream().allMatch(Node::isUp)) {
            step("restart all");
        }
    }

    void runClocks(Node node, List<Node> followers) {
        List<Node> running = swarm.sometimes(Feature.FOLLOWER_TIMERS, 80)
                ? Stream.concat(Stream.of(node), followers.stream()).distinct().toList() : List.of(node);
        if (swarm.has(Feature.STOPPED_CLOCKS)
                && world.nodes.stream().anyMatch(one -> (one.speed > 0) != running.contains(one))) {
            step("clocks only " + names(running));
        }
    }

    /// Lets the protocol choose a leader among these nodes.
    void awaitLeader(List<Node> nodes) {
        if (nodes.stream().anyMatch(node -> node.speed == 0)) {
            step("clocks only " + names(nodes));
        }
        step("until " + names(nodes) + " serves");
        groups.setLeader(serving());
    }

    void write(List<Node> nodes, int count) {
        maybeRead();
        if (swarm.sometimes(Feature.REPEATS, 80)) {
            step("once " + names(swarm.chance(75) ? nodes : world.nodes) + " " + swarm.oneOf(1, 3, 6));
        }
        step("write " + names(nodes) + " " + count);
    }

    /// Returns whether the write was acknowledged.
    boolean writeToMajority(List<Node> majority) {
        lead(majority);
        long before = acknowledgedWrites();
        write(List.of(majority.getFirst()), swarm.oneOf(1, 1, 3));
        step("until ack or 300ms");
        return acknowledgedWrites() > before;
    }

    /// If a minority acknowledges a write, the other nodes probably lack it, so they take over at once.
    void writeToMinority(int count, int replayPercent) {
        Node leader = groups.leader();
        lead(groups.of(leader, swarm.chance(80) ? groups.half - 1 : swarm.between(0, groups.half - 1), List.of()));
        long before = acknowledgedWrites();
        write(List.of(leader), count);
        step("wait " + swarm.oneOf(25, 80, 160) + "ms");
        replayReplies(leader, replayPercent);
        if (acknowledgedWrites() > before) {
            connect(groups.others(groups.informed));
            awaitLeader(groups.informed);
        }
    }

    /// With [Feature#CRASHES], the power may fail again during the recovery.
    void reboot(List<Node> nodes) {
        if (swarm.sometimes(Feature.CRASHES, 25)) {
            step("crash " + names(nodes) + " in recovery " + swarm.between(1, 6));
        }
        step("reboot " + names(nodes));
    }

    void replayReplies(Node node, int percent) {
        if (swarm.sometimes(Feature.OLD_REPLIES, percent)) {
            maybeRead();
            step("replay replies to " + node.name());
        }
    }

    void maybeRead() {
        if (swarm.sometimes(Feature.READS, 70)) {
            step("read all");
        }
    }

    /// Prefers nodes with unsynced data to the informed ones.
    void maybeReboot() {
        List<Node> unsynced = world.nodes.stream().filter(Node::hasUnsyncedData).toList();
        if (!unsynced.isEmpty() && swarm.sometimes(Feature.REBOOTS, 50)) {
            reboot(unsynced);
        } else if (swarm.sometimes(Feature.REBOOTS, 25)) {
            reboot(swarm.chance(50) ? groups.informed : List.of(swarm.pick(groups.informed)));
        }
        if (swarm.sometimes(Feature.CRASHES, 40)) {
            step("crash " + swarm.pick(world.nodes).name()
                    + swarm.oneOf(" after ", " after ", " in append ", " after snapshot and ") + swarm.between(1, 7));
        }
    }
}
