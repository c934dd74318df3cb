package readis.judge;

import java.util.List;
import readis.judge.Swarm.Feature;

/// The ways in which one election can go. Each method takes a bare majority, whose first node is the candidate.
record Campaigns(Swarm swarm, Groups groups, Controls controls) {

    private static final int ATTEMPTS = 2;

    /// The candidate may be unable to win, or the protocol may choose another node. Then all voters may try.
    /// Returns whether the candidate's timeouts were enough to get a leader.
    boolean complete(List<Node> voters) {
        long before = controls.acknowledgedWrites();
        timeOut(voters.subList(1, voters.size()));
        for (int i = 0; i < ATTEMPTS; i++) {
            awaitRequest(voters);
            step("wait 25ms");
            controls.write(voters, 1);
            step("until ack or 100ms");
            if (controls.acknowledgedWrites() > before) {
                groups.setLeader(controls.serving());
                return true;
            }
        }
        controls.awaitLeader(voters);
        return false;
    }

    /// The candidate reaches only a minority, so it can win only by counting a reply that it should not count.
    void withOldReplies(List<Node> voters) {
        Node candidate = voters.getFirst();
        nominate(groups.of(candidate, swarm.between(0, groups.half - 1), groups.informed));
        for (int left = swarm.oneOf(0, 0, 1, 2); left > 0; left--) {
            step("until " + candidate.name() + " sends");
        }
        for (int left = swarm.oneOf(1, 2); left > 0; left--) {
            step("wait 15ms");
            controls.replayReplies(candidate, 100);
        }
        groups.setLeader(candidate);
        controls.writeToMajority(voters);
    }

    /// The replies that wait for the candidate are out of date when it resumes.
    void withPause(List<Node> voters) {
        Node candidate = voters.getFirst();
        nominate(voters);
        step("until " + swarm.oneOf(1, groups.half, swarm.between(1, 3 * groups.half)) + " messages or 50ms");
        step("pause " + candidate.name());
        step("wait 10ms");
        controls.writeToMajority(groups.majority(groups.leader(), List.of(candidate)));
        controls.lead(swarm.chance(70) ? voters : List.of(candidate));
        step("resume " + candidate.name());
        step("wait 15ms");
        controls.replayReplies(candidate, 50);
        groups.setLeader(candidate);
        controls.writeToMajority(voters);
    }

    /// Stops as soon as there is a leader, before it has replicated anything, or at some point before or after that.
    void brief(List<Node> voters) {
        Node candidate = voters.getFirst();
        int half = groups.half;
        nominate(voters);
        step(swarm.chance(60) ? "until " + candidate.name() + " accepts or 2s" : "until "
                + swarm.oneOf(half, 2 * half, 2 * half, 4 * half, swarm.between(1, 8 * half)) + " messages or 50ms");
        groups.setLeader(candidate);
        controls.maybeRead();
    }

    /// Stops as soon as the candidate leads, so that the caller can choose which nodes receive its first entries.
    void untilAccepting(List<Node> voters) {
        nominate(voters);
        step("until " + voters.getFirst().name() + " accepts or 2s");
        groups.setLeader(voters.getFirst());
    }

    /// Stops when the candidate has written to its disk. Any pre-vote is over then, and its requests are on their way.
    void untilDurable(List<Node> voters) {
        Node candidate = voters.getFirst();
        long before = candidate.writtenBytes;
        awaitRequest(voters);
        for (int left = 2 * groups.half; left > 0 && candidate.writtenBytes == before; left--) {
            step("until 1 messages or 10ms");
        }
    }

    private void nominate(List<Node> voters) {
        timeOut(voters.subList(1, voters.size()));
        awaitRequest(voters);
    }

    /// Connects the nodes, and lets time pass until the first of them asks for votes.
    private void awaitRequest(List<Node> voters) {
        controls.runClocks(voters.getFirst(), List.of());
        controls.connect(voters);
        step("until " + voters.getFirst().name() + " sends");
        controls.runClocks(voters.getFirst(), voters);
    }

    /// Lets each node time out while it is cut off, so that it no longer has a leader.
    void timeOut(List<Node> voters) {
        if (swarm.has(Feature.VOTER_TIMEOUTS) && swarm.has(Feature.STOPPED_CLOCKS)) {
            step("isolate all");
            for (Node voter : voters) {
                controls.runClocks(voter, List.of());
                step("until " + voter.name() + " sends");
            }
        }
    }

    private void step(String step) {
        controls.step(step);
    }
}
