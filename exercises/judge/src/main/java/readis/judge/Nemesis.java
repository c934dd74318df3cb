package readis.judge;

import static readis.judge.Groups.names;

import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import readis.judge.Swarm.Feature;

/// Chooses each fault while the run is under way, from what is visible outside the nodes: who serves writes, who has
/// unsynced data, who has just used a snapshot, and which messages answered which node.
///
/// Every consensus protocol relies on two majorities having a node in common. So the nemesis passes the leadership from one
/// bare majority to another that shares as few nodes with it as possible, and then attacks what those nodes remember.
/// It demands no progress until the faults have ended.
///
/// This class disturbs each leader in turn, [Takeovers] replaces it, and [Overlap] tests the node that two majorities share.
/// [Reelection] needs too long a sequence of faults to arise among those, so it has runs of its own. For the same reason,
/// [SnapshotRaces] follow the other faults of a run.
final class Nemesis {

    private static final int ELECTIONS = 10;
    private static final int FEW_ELECTIONS = 3;
    private static final int REELECTIONS = 2;

    private final Swarm swarm;
    private final Groups groups;
    private final Controls controls;
    private final Takeovers takeovers;
    private final Overlap overlap;
    private final Reelection reelection;
    private final SnapshotRaces races;

    private Nemesis(World world, Consumer<String> take, long seed, Set<Feature> required) {
        swarm = new Swarm(new SplittableRandom(~seed), required);
        groups = new Groups(world.nodes, swarm);
        controls = new Controls(world, take, swarm, groups);
        Campaigns campaigns = new Campaigns(swarm, groups, controls);
        takeovers = new Takeovers(swarm, groups, controls, campaigns);
        overlap = new Overlap(swarm, groups, controls);
        reelection = new Reelection(swarm, groups, controls, campaigns);
        races = new SnapshotRaces(groups, controls, campaigns);
    }

    static Plan plan(long seed, Feature... required) {
        return new Plan(seed, Plan.size(seed), (world, take) -> new Nemesis(world, take, seed, Set.of(required)).run());
    }

    static Plan reelections(long seed) {
        Set<Feature> required = Set.of(Feature.STOPPED_CLOCKS, Feature.CLOCK_PROBES);
        return new Plan(seed, Plan.size(seed), (world, take) -> new Nemesis(world, take, seed, required).runReelections());
    }

    static Plan staleSnapshots(long seed) {
        Set<Feature> required = Set.of(Feature.REBOOTS, Feature.SNAPSHOTS);
        return new Plan(seed, Plan.size(seed), (world, take) -> new Nemesis(world, take, seed, required).runWithRaces());
    }

    private void begin() {
        controls.awaitLeader(groups.all);
        if (swarm.has(Feature.CLOCK_PROBES)) {
            takeovers.findNeededClocks();
        }
    }

    private void runReelections() {
        begin();
        for (int i = 0; i < REELECTIONS; i++) {
            reelection.attack();
        }
    }

    private void runWithRaces() {
        run();
        races.afterVote();
        races.afterLaterWrite();
    }

    private void run() {
        begin();
        // The first task of 16c must not need snapshots, so its runs write too little for a usual log to be compacted.
        int elections = swarm.has(Feature.REPEATS) && !swarm.has(Feature.SNAPSHOTS) ? FEW_ELECTIONS : ELECTIONS;
        for (int i = 0; i < elections; i++) {
            if (groups.leadsAgain() && swarm.sometimes(Feature.OLD_REPLIES, 60)) {
                controls.writeToMinority(1, 100);
            }
            for (int left = swarm.between(0, swarm.has(Feature.RETURNS) ? 1 : 3); left > 0; left--) {
                disturbLeader();
            }
            if (swarm.sometimes(Feature.RETURNS, 60)) {
                controls.writeToMinority(swarm.oneOf(8, 20), 0);
            }
            if (swarm.sometimes(Feature.STALEMATES, 20)) {
                takeovers.stalemate();
            }
            takeovers.replaceLeader();
            if (swarm.sometimes(Feature.OVERLAPS, 35)) {
                overlap.attack();
            }
        }
        audit();
    }

    private void disturbLeader() {
        Node leader = groups.leader();
        if (swarm.sometimes(Feature.SNAPSHOTS, 25)) {
            controls.lead(swarm.chance(60) ? groups.sameMajority() : groups.majority(leader, List.of()));
            step("bulk until " + swarm.pick(groups.informed).name() + " snapshots");
        } else if (swarm.sometimes(Feature.HEALING, 20)) {
            controls.lead(groups.everyone());
            step("wait " + swarm.oneOf(20, 120, 250) + "ms");
        } else {
            switch (swarm.between(0, 4)) {
                case 0, 1 -> controls.writeToMinority(swarm.oneOf(1, 1, 1, 3, 10, 40), 70);
                case 2, 3 -> controls.writeToMajority(
                        swarm.chance(50) ? groups.sameMajority() : groups.majority(leader, groups.informed));
                default -> replicatePartly();
            }
        }
        if (swarm.sometimes(Feature.OLD_REQUESTS, 40)) {
            step("replay requests to " + names(swarm.chance(50) ? groups.informed : List.of(swarm.pick(groups.informed))));
        }
        controls.maybeReboot();
    }

    private void replicatePartly() {
        Node leader = groups.leader();
        controls.lead(groups.of(leader, swarm.between(1, 2 * groups.half), groups.informed));
        step("until " + leader.name() + " sends");
        step("until " + swarm.between(1, 6 * groups.half) + " messages or 50ms");
        controls.replayReplies(leader, 30);
    }

    /// Reads the whole list from two leaders. Each may take twice the usual time, so that a protocol with long timeouts does
    /// not fail one of so many elections by chance.
    private void audit() {
        step("heal");
        for (int i = 0; i < 2; i++) {
            controls.restartCrashed();
            step("until all serves");
            step("expect progress");
            if (swarm.has(Feature.REPEATS)) {
                step("expect replies");
            }
            if (i == 0) {
                step("isolate leader");
            }
        }
    }

    private void step(String step) {
        controls.step(step);
    }
}
