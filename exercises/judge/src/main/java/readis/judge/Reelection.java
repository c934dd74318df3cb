package readis.judge;

import java.util.List;
import java.util.stream.Stream;

/// Elects a node twice, and lets it reach a different minority each time. It then receives the replies from its first term
/// again. If it counts them, the two minorities look like a majority.
///
///     first term:    leader  A                 writes that only A acknowledges
///     the rival's:                rival        other writes at the same positions of the log
///     second term:   leader              B     B acknowledges the leader's log, and A's old replies arrive
///     then:                  A  rival       C  these nodes decide the positions without the leader
///
/// That takes five nodes. With three, the leader and any follower are a majority.
record Reelection(Swarm swarm, Groups groups, Controls controls, Campaigns campaigns) {

    void attack() {
        controls.lead(groups.everyone());
        controls.step("wait 250ms");
        Node leader = groups.leader();
        List<Node> first = groups.of(leader, groups.half - 1, List.of());
        writeTo(first, swarm.oneOf(1, 3, 8, 20));

        List<Node> others = swarm.shuffled(groups.others(first));
        Node rival = others.getFirst();
        campaigns.untilAccepting(others);
        writeTo(List.of(rival), swarm.oneOf(1, 2, 5));

        // The leader either takes over the rival's writes, or keeps its own because no voter has the rival's.
        boolean meetsRival = swarm.chance(50);
        List<Node> voters = Stream.concat(Stream.of(leader), others.stream().skip(meetsRival ? 0 : 1).limit(groups.half))
                .toList();
        meet(meetsRival ? List.of(rival, leader) : voters.subList(0, 2));
        campaigns.untilAccepting(voters);
        List<Node> second = voters.subList(0, groups.half);
        writeTo(second, swarm.oneOf(1, 3));
        controls.step("replay replies to " + leader.name());
        controls.step("wait 25ms");

        readFrom(groups.others(second));
        readFromFormerLeader(leader);
    }

    private void writeTo(List<Node> minority, int count) {
        controls.lead(minority);
        controls.write(List.of(minority.getFirst()), count);
        controls.step("wait " + swarm.oneOf(25, 80, 250) + "ms");
    }

    /// A node that still believes that it leads does not campaign, so it must first learn of its successor.
    private void meet(List<Node> pair) {
        controls.lead(pair);
        controls.step("wait 200ms");
    }

    /// A leader may apply an inherited entry without replying to any client. Then only its data shows the mistake.
    private void readFromFormerLeader(Node former) {
        meet(List.of(groups.leader(), former));
        List<Node> voters = groups.majority(former, List.of());
        campaigns.complete(voters);
        readFrom(voters);
    }

    private void readFrom(List<Node> majority) {
        controls.connect(majority);
        controls.awaitLeader(majority);
        controls.step("expect progress");
    }
}
