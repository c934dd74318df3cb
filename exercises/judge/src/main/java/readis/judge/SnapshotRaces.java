package readis.judge;

import java.util.List;

/// Delivers a snapshot when it is most likely to erase something else: a vote, or entries that follow it.
///
/// The receiver is the *witness*, the only node that two majorities share, as in [Overlap]. Both orders of events are too
/// long to arise among random faults. Neither demands progress, so a protocol that takes another course loses nothing.
record SnapshotRaces(Groups groups, Controls controls, Campaigns campaigns) {

    /// The witness votes, loads the winner's snapshot and restarts. Then a rival's request for the same election arrives.
    void afterVote() {
        List<Node> nodes = reunite();
        Node leader = nodes.getFirst();
        Node witness = nodes.get(groups.half);
        List<Node> voters = nodes.subList(0, groups.half + 1);
        List<Node> rivalVoters = nodes.subList(groups.half, nodes.size()).reversed();
        controls.step("isolate " + witness.name());
        controls.step("bulk until " + leader.name() + " snapshots");
        controls.step("wait 120ms");
        controls.step("isolate all");
        controls.step("reboot all");

        campaigns.untilDurable(rivalVoters);
        campaigns.untilDurable(voters);
        controls.step("until " + leader.name() + " accepts or 200ms");
        // One entry of the winner's would make the witness refuse the rival, whether or not it remembers its vote.
        controls.step("bulk until " + witness.name() + " snapshots");

        controls.connect(rivalVoters);
        controls.step("reboot " + witness.name());
        controls.step("release");
        controls.step("wait 25ms");
        controls.writeToMajority(rivalVoters);
        controls.writeToMajority(voters);
    }

    /// The witness's acknowledgement is delayed, so the leader sends it a snapshot that it does not need. The snapshot is
    /// delayed too, until the witness has acknowledged a later write.
    void afterLaterWrite() {
        List<Node> nodes = reunite();
        String leader = nodes.getFirst().name();
        String witness = nodes.get(groups.half).name();
        controls.step("bulk until " + leader + " snapshots");
        controls.step("cut " + witness + " " + leader);
        controls.step("wait " + Network.MAX_LATENCY_MS + "ms");
        controls.step("isolate " + witness);
        controls.step("until " + leader + " sends");
        controls.step("write " + leader + " 1");
        controls.step("until ack or 100ms");
        releaseOneWay(witness, leader);
        controls.writeToMajority(nodes.subList(0, groups.half + 1));

        // A node that knows the snapshot's entries to be committed would ignore it, so the witness keeps restarting.
        controls.step("reboot " + witness);
        controls.step("flicker " + witness);
        releaseOneWay(leader, witness);
        controls.step("heal");
        controls.connect(nodes.subList(groups.half, nodes.size()));
        controls.awaitLeader(groups.informed);
    }

    /// Returns all nodes, connected and up to date, the leader first.
    private List<Node> reunite() {
        controls.step("heal");
        controls.step("wait 250ms");
        controls.awaitLeader(groups.all);
        List<Node> nodes = groups.everyone();
        controls.lead(nodes);
        return nodes;
    }

    private void releaseOneWay(String from, String to) {
        controls.step("connect " + from + " " + to);
        controls.step("cut " + to + " " + from);
        controls.step("release");
        controls.step("wait " + Network.MAX_LATENCY_MS + "ms");
    }
}
