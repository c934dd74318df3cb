package readis.judge;

import java.util.List;
import java.util.stream.Stream;
import readis.judge.Swarm.Feature;

/// Makes an acknowledged write depend on one node, the *witness*, and tries to make that node forget it.
///
///     the write's majority:  leader  ...  witness
///     the next majority:                  witness  ...  nodes that lack the write
record Overlap(Swarm swarm, Groups groups, Controls controls) {

    /// After an election, the witness is often a node that has not voted, and so knows the leader only from its entries.
    void attack() {
        Node former = groups.formerLeader();
        List<Node> followers = groups.byPreference(swarm.chance(70) ? groups.informed : List.of()).stream()
                .filter(node -> !node.equals(former) && !node.equals(groups.leader())).limit(groups.half).toList();
        List<Node> majority = Stream.concat(Stream.of(groups.leader()), followers.stream()).toList();
        Node witness = followers.getFirst();
        if (swarm.sometimes(Feature.SNAPSHOTS, 40)) {
            leaveBehind(witness);
        }
        if (!controls.writeToMajority(majority)) {
            return;
        }
        if (swarm.sometimes(Feature.SNAPSHOTS, 60)) {
            compact(witness);
        }
        if (swarm.sometimes(Feature.REBOOTS, 15)) {
            rebootLeaderAfterWrite();
            passOn(groups.leader(), majority);
        } else {
            disturb(witness, former);
            passOn(witness, majority);
        }
    }

    /// The leader can be the witness too. Its clock stops, so a sync that it has left to a timer does not happen.
    private void rebootLeaderAfterWrite() {
        String leader = groups.leader().name();
        controls.step("clock " + leader + " 0%");
        controls.write(List.of(groups.leader()), 1);
        controls.step("until ack or 100ms");
        controls.step("reboot " + leader);
        controls.step("clock " + leader + " 100%");
    }

    private void passOn(Node witness, List<Node> majority) {
        controls.connect(Stream.concat(Stream.of(witness), groups.others(majority).stream()).toList());
        controls.awaitLeader(groups.informed);
    }

    /// The witness will need a snapshot, which can arrive again later.
    private void leaveBehind(Node witness) {
        controls.lead(groups.majority(groups.leader(), List.of(witness)));
        controls.step("bulk until " + groups.leader().name() + " snapshots");
        controls.lead(groups.everyone());
        controls.step("wait 500ms");
    }

    /// The first attempt may be interrupted, and leave files behind that the second must cope with.
    private void compact(Node witness) {
        if (swarm.sometimes(Feature.CRASHES, 70)) {
            controls.step("crash " + witness.name() + swarm.oneOf(" after snapshot and " + swarm.between(1, 6),
                    " after cleanup " + swarm.between(1, 4)));
            controls.step("bulk until " + witness.name() + " snapshots");
            controls.restartCrashed();
        }
        if (swarm.chance(75)) {
            controls.step("bulk until " + witness.name() + " snapshots");
        }
    }

    private void disturb(Node witness, Node former) {
        controls.connect(List.of(witness));
        if (swarm.sometimes(Feature.REBOOTS, 80)) {
            controls.reboot(List.of(witness));
        }
        if (swarm.chance(50)) {
            controls.lead(List.of(former, witness));
            controls.write(List.of(former), 1);
            controls.step("wait 200ms");
        }
        if (swarm.chance(60)) {
            controls.step("replay requests to " + witness.name());
            controls.step("replay replies to " + witness.name());
        }
        if (swarm.sometimes(Feature.REBOOTS, 30)) {
            controls.reboot(List.of(witness));
        }
    }
}
