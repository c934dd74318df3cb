package readis.judge;

import static readis.judge.Groups.names;

import java.util.List;
import readis.judge.Swarm.Feature;

/// The ways in which the [Nemesis] passes the leadership on.
record Takeovers(Swarm swarm, Groups groups, Controls controls) {

    private static final int CAMPAIGNS = 2;

    void replaceLeader() {
        if (swarm.sometimes(Feature.DUELS, 30)) {
            duel();
        } else {
            elect(chooseCandidate());
        }
        if (swarm.sometimes(Feature.COMEBACKS, 35)) {
            bringBackFormerLeader();
        }
    }

    /// A former leader has old replies on their way, and an uninformed node has the most to get wrong.
    private Node chooseCandidate() {
        return switch (swarm.sometimes(Feature.RETURNS, 40) ? 0 : swarm.between(0, 7)) {
            case 0, 1, 2 -> groups.formerLeader();
            case 3, 4 -> groups.byPreference(groups.informed).getFirst();
            case 5, 6 -> swarm.pick(groups.informed);
            default -> swarm.pick(groups.all);
        };
    }

    private void elect(Node candidate) {
        List<Node> voters = groups.majority(candidate, swarm.chance(80) ? groups.informed : List.of(groups.leader()));
        controls.runClocks(candidate, List.of());
        if (groups.hasLed(candidate)) {
            depose(candidate);
        }
        if (swarm.sometimes(Feature.CRASHES, 30)) {
            step("crash " + swarm.pick(voters).name() + swarm.oneOf(" in append ", " after ") + swarm.oneOf(1, 1, 2, 3, 5));
        }
        if (swarm.sometimes(Feature.OLD_REPLIES, 25)) {
            campaignWithOldReplies(candidate, voters);
        } else if (swarm.sometimes(Feature.SHORT_ELECTIONS, 50)) {
            campaignBriefly(candidate, voters);
        } else {
            campaign(candidate, voters);
        }
        controls.maybeReboot();
    }

    /// A node that still believes that it leads does not campaign.
    private void depose(Node former) {
        if (!swarm.sometimes(Feature.REBOOTS, 25)) {
            boolean catchesUp = swarm.chance(70);
            List<Node> pair = catchesUp ? List.of(former, groups.leader())
                    : groups.of(former, 1, groups.others(groups.informed));
            step("connect " + names(pair));
            controls.runClocks(catchesUp ? groups.leader() : former, List.of());
            step("wait " + (catchesUp ? 200 : 120) + "ms");
            controls.runClocks(former, List.of());
        } else {
            step("reboot " + former.name());
        }
    }

    /// The candidate reaches only a minority, so it can win only by counting a reply that it should not count.
    private void campaignWithOldReplies(Node candidate, List<Node> voters) {
        controls.connect(groups.of(candidate, swarm.between(0, groups.half - 1), groups.informed));
        for (int left = swarm.oneOf(1, 1, 2, 3); left > 0; left--) {
            step("until " + candidate.name() + " sends");
        }
        controls.replayReplies(candidate, 100);
        groups.setLeader(candidate);
        controls.writeToMajority(voters);
    }

    /// After a request and a reply for each voter, most protocols have a leader that has not replicated anything.
    private void campaignBriefly(Node candidate, List<Node> voters) {
        int half = groups.half;
        controls.connect(voters);
        step("until " + candidate.name() + " sends");
        int messages = swarm.chance(55) ? 2 * half : swarm.oneOf(half, 3 * half, 4 * half, swarm.between(1, 8 * half - 1));
        step("until " + messages + " messages or 50ms");
        groups.setLeader(candidate);
        controls.maybeRead();
    }

    /// The candidate may be unable to win, or the protocol may choose another node. Then all voters may try.
    private void campaign(Node candidate, List<Node> voters) {
        controls.connect(voters);
        long before = controls.acknowledgedWrites();
        for (int i = 0; i < CAMPAIGNS && controls.acknowledgedWrites() == before; i++) {
            step("until " + candidate.name() + " sends");
            step("wait 25ms");
            controls.write(voters, 1);
            step("until ack or 100ms");
        }
        if (controls.acknowledgedWrites() == before) {
            controls.awaitLeader(voters);
        } else {
            groups.setLeader(controls.serving());
        }
    }

    /// Two nodes with the same data time out while they are cut off. Then their requests arrive, and both get a write.
    private void duel() {
        controls.runClocks(groups.leader(), List.of());
        controls.connect(groups.all);
        step("wait 120ms");
        List<Node> rivals = groups.byPreference(List.of()).subList(0, 2);
        step("isolate all");
        for (Node rival : rivals) {
            controls.runClocks(rival, List.of());
            step("until " + rival.name() + " sends");
        }
        if (swarm.chance(60)) {
            controls.connect(rivals);
            step("release");
            step("until 4 messages or 12ms");
        }
        for (Node rival : rivals) {
            controls.connect(groups.majority(rival, rivals));
            step("release");
            step("until " + 2 * groups.half + " messages or 20ms");
            if (swarm.sometimes(Feature.REBOOTS, 70)) {
                step("reboot " + names(groups.others(rivals)));
            }
        }
        for (Node rival : rivals) {
            groups.setLeader(rival);
            controls.runClocks(rival, List.of());
            controls.writeToMajority(groups.majority(rival, rivals));
        }
    }

    /// Its majority has a node in common with its successor's, and that node must refuse it.
    private void bringBackFormerLeader() {
        Node former = groups.formerLeader();
        List<Node> successors = groups.informed;
        if (swarm.sometimes(Feature.SNAPSHOTS, 50)) {
            controls.runClocks(groups.leader(), successors);
            step("bulk until " + names(successors) + " snapshots");
        }
        List<Node> majority = groups.majority(former, successors);
        if (swarm.sometimes(Feature.REBOOTS, 80)) {
            step("reboot " + names(majority.stream().skip(1).toList()));
        }
        controls.runClocks(former, majority);
        controls.connect(swarm.chance(75) ? majority : majority.subList(0, groups.half));
        controls.write(List.of(former), 1);
        controls.replayReplies(former, 30);
        step("until ack or 200ms");
        if (swarm.chance(70)) {
            controls.runClocks(groups.leader(), successors);
            controls.writeToMajority(successors);
        }
    }

    private void step(String step) {
        controls.step(step);
    }
}
