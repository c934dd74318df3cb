package failover;

import failover.Node.Health;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/// One design that passes: a detector that needs a majority, and an election with one durable vote per epoch.
///
/// The three roles share nothing but each node's health.
public final class FailoverProtocol implements Failover {

    private final Host host;
    private final Detector detector = new Detector();
    private final Voter voter = new Voter();
    private Optional<Campaign> campaign = Optional.empty();

    public FailoverProtocol(Host host) {
        this.host = host;
    }

    @Override
    public void tick() {
        host.peers().forEach(detector::check);
        Optional<Node> master = host.myself().master().filter(Node::isVoter)
                .filter(node -> host.isFailoverRequested() || (node.health() == Health.FAILED && !host.isDataTooOld()));
        campaign = master.map(node -> campaign.filter(running -> running.isStillFor(node))
                .orElseGet(() -> new Campaign(node)));
        campaign.ifPresent(Campaign::advance);
    }

    @Override
    public void onPong(Node node) {
        detector.onPong(node);
    }

    @Override
    public void onGossip(Node reporter, Node node, boolean isDown) {
        detector.onGossip(reporter, node, isDown);
    }

    @Override
    public void onFail(Node node) {
        detector.markFailed(node);
    }

    @Override
    public void onVoteRequest(Node candidate, long epoch, boolean isRequested) {
        voter.onRequest(candidate, epoch, isRequested);
    }

    @Override
    public void onVote(Node sender, long epoch) {
        campaign.ifPresent(running -> running.onVote(sender, epoch));
    }

    /// Counts the voters that are down too, or each side of a partition would have a majority of its own.
    private long majority() {
        return Stream.concat(Stream.of(host.myself()), host.peers().stream()).filter(Node::isVoter).count() / 2 + 1;
    }

    private final class Detector {

        /// For each node, the masters that cannot reach it, and when they last said so.
        private final Map<Node, Map<Node, Long>> reports = new HashMap<>();
        private final Map<Node, Long> failedSince = new HashMap<>();

        void check(Node node) {
            if (node.health() == Health.UP && node.silence() > host.timeout()) {
                host.setHealth(node, Health.SUSPECTED);
            }
            if (node.health() == Health.SUSPECTED && opinions(node) >= majority()) {
                host.log("A majority cannot reach " + node);
                markFailed(node);
                host.broadcastFail(node);
            }
        }

        private long opinions(Node node) {
            Map<Node, Long> others = reports.getOrDefault(node, new HashMap<>());
            others.values().removeIf(time -> host.now() - time > 2 * host.timeout());
            return others.keySet().stream().filter(Node::isVoter).count() + (host.myself().isVoter() ? 1 : 0);
        }

        void onGossip(Node reporter, Node node, boolean isDown) {
            Map<Node, Long> others = reports.computeIfAbsent(node, _ -> new HashMap<>());
            if (isDown) {
                others.put(reporter, host.now());
            } else {
                others.remove(reporter);
            }
        }

        void markFailed(Node node) {
            if (node.health() != Health.FAILED) {
                host.setHealth(node, Health.FAILED);
                failedSince.put(node, host.now());
            }
        }

        /// A voter stays FAILED for a while, so that an election that has begun can finish.
        void onPong(Node node) {
            boolean isBeingReplaced = node.health() == Health.FAILED && node.isVoter()
                    && host.now() - failedSince.getOrDefault(node, 0L) <= 2 * host.timeout();
            if (!isBeingReplaced) {
                host.setHealth(node, Health.UP);
            }
        }
    }

    private final class Voter {

        /// When a replica of each master last got a vote. The pause lets a winner announce itself before a sibling wins.
        private final Map<Node, Long> votedAt = new HashMap<>();

        void onRequest(Node candidate, long epoch, boolean isRequested) {
            Optional<Node> master = candidate.master()
                    .filter(node -> isRequested || node.health() == Health.FAILED)
                    .filter(node -> host.now() - votedAt.getOrDefault(node, 0L) >= 2 * host.timeout());
            boolean isUnused = epoch == host.epoch() && epoch > host.lastVote();
            if (host.myself().isVoter() && master.isPresent() && isUnused) {
                host.saveLastVote(epoch);
                votedAt.put(master.get(), host.now());
                host.vote(candidate);
            }
        }
    }

    /// One attempt to replace `master`. A retry is a new campaign, with a new epoch and no votes.
    private final class Campaign {

        private final Node master;
        private final boolean isRequested = host.isFailoverRequested();
        /// The first half lets the FAIL message reach the voters, and the random half avoids split votes.
        private final long earliest = host.now() + host.timeout() / 2 + host.random().nextLong(host.timeout() / 2 + 1);
        private final Set<Node> votes = new HashSet<>();
        private OptionalLong epoch = OptionalLong.empty();
        private long askedAt;

        Campaign(Node master) {
            this.master = master;
            host.broadcastHeartbeat();
        }

        boolean isStillFor(Node node) {
            return master.equals(node) && isRequested == host.isFailoverRequested()
                    && (epoch.isEmpty() || host.now() - askedAt <= 3 * host.timeout());
        }

        void advance() {
            if (epoch.isEmpty() && (isRequested || host.now() >= earliest + rank() * host.timeout())) {
                epoch = OptionalLong.of(host.requestVotes());
                askedAt = host.now();
            } else if (epoch.isPresent() && votes.size() >= majority()) {
                host.takeOver(epoch.getAsLong());
            }
        }

        /// Replicas with more data ask first.
        private long rank() {
            return host.peers().stream().filter(node -> node.master().equals(Optional.of(master)))
                    .filter(node -> node.offset() > host.myself().offset()).count();
        }

        void onVote(Node sender, long voteEpoch) {
            if (sender.isVoter() && epoch.equals(OptionalLong.of(voteEpoch))) {
                votes.add(sender);
            }
        }
    }
}
