package readis.judge;

import static readis.judge.Groups.names;

import java.util.List;
import readis.judge.Swarm.Feature;

/// The ways in which the [Nemesis] passes the leadership on.
record Takeovers(Swarm swarm, Groups groups, Controls controls, Campaigns campaigns) {

    private static final int TURNS = 3;

    /// Tries a write and an election while only one clock runs. If the protocol needs more, it gets them from now on.
    void findNeededClocks() {
        if (!controls.writeToMajority(groups.everyone())) {
            swarm.add(Feature.FOLLOWER_TIMERS);
            controls.writeToMajority(groups.everyone());
        }
        step("wait 120ms");
        Node candidate = groups.byPreference(List.of()).getFirst();
        if (!campaigns.complete(groups.majority(candidate, List.of()))) {
            swarm.add(Feature.VOTER_TIMEOUTS);
        }
    }

    /// Each leader leaves entries that conflict with the other's, and old replies that seem to confirm them.
    void stalemate() {
        for (int turn = 0; turn < TURNS; turn++) {
            controls.writeToMinority(swarm.oneOf(1, 3, 8, 40), turn == 0 ? 0 : 100);
            Node rival = turn == 0 ? groups.byPreference(groups.informed).getFirst() : groups.formerLeader();
            List<Node> voters = groups.majority(rival, groups.informed);
            depose(rival);
            campaigns.brief(voters);
        }
        controls.writeToMinority(1, 100);
    }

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
        depose(candidate);
        if (swarm.sometimes(Feature.CRASHES, 30)) {
            step("crash " + swarm.pick(voters).name() + swarm.oneOf(" in append ", " after ") + swarm.oneOf(1, 1, 2, 3, 5));
        }
        if (swarm.sometimes(Feature.OLD_REPLIES, 25)) {
            campaigns.withOldReplies(voters);
        } else if (!candidate.equals(groups.leader()) && swarm.sometimes(Feature.PAUSES, 25)) {
            campaigns.withPause(voters);
        } else if (swarm.sometimes(Feature.SHORT_ELECTIONS, 50)) {
            campaigns.brief(voters);
        } else {
            campaigns.complete(voters);
        }
        controls.maybeReboot();
    }

    /// A node that still believes that it leads does not campaign.
    private void depose(Node former) {
        if (!groups.hasLed(former)) {
            return;
        }
        if (swarm.sometimes(Feature.REBOOTS, 25)) {
            step("reboot " + former.name());
        } else {
            boolean catchesUp = swarm.chance(70);
            List<Node> pair = catchesUp ? List.of(groups.leader(), former)
                    : groups.of(former, 1, groups.others(groups.informed));
            step("connect " + names(pair));
            controls.runClocks(pair.getFirst(), pair);
            step("wait " + (catchesUp ? 200 : 120) + "ms");
        }
    }

    /// Two nodes with the same data time out while they are cut off. Then their requests arrive, and both get a write.
    private void duel() {
        controls.lead(groups.everyone());
        step("wait 120ms");
        List<Node> rivals = groups.byPreference(List.of()).subList(0, 2);
        campaigns.timeOut(groups.others(rivals));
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
            controls.writeToMajority(groups.majority(rival, rivals));
        }
    }

    /// Its majority has a node in common with its successor's, and that node must refuse it.
    private void bringBackFormerLeader() {
        Node former = groups.formerLeader();
        List<Node> successors = groups.of(groups.leader(), groups.informed.size() - 1, groups.others(groups.informed));
        if (swarm.sometimes(Feature.SNAPSHOTS, 50)) {
            controls.runClocks(groups.leader(), successors);
            step("bulk until " + names(successors) + " snapshots");
        }
        List<Node> majority = groups.majority(former, successors);
        if (swarm.sometimes(Feature.REBOOTS, 80)) {
            step("reboot " + names(majority.stream().skip(1).toList()));
        }
        controls.lead(swarm.chance(75) ? majority : majority.subList(0, groups.half));
        controls.write(List.of(former), 1);
        controls.replayReplies(former, 30);
        step("until ack or 200ms");
        if (swarm.chance(70)) {
            controls.writeToMajority(successors);
        }
    }

    private void step(String step) {
        controls.step(step);
    }
}
