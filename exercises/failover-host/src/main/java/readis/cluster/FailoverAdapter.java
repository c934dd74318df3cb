package readis.cluster;

import failover.Failover;
import failover.Host;
import failover.Node;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import readis.cluster.ClusterMessage.Failure;
import readis.cluster.ClusterMessage.Header;

/// Connects the cluster bus to a student's [Failover], and is its [Host].
final class FailoverAdapter implements Host {

    private final ClusterContext cluster;
    private final MessageSender sender;
    private final ManualFailover manual;
    private final ClusterRoles roles;
    private final Function<Host, Failover> design;
    private Optional<Failover> protocol = Optional.empty();

    private record Member(ClusterNode node, FailoverAdapter host) implements Node {

        @Override
        public boolean isVoter() {
            return node.isVoter();
        }

        @Override
        public Optional<Node> master() {
            return node.master().map(host::member);
        }

        @Override
        public long offset() {
            return node == host.cluster.myself() ? host.cluster.host().offset() : node.offset;
        }

        @Override
        public Health health() {
            return node.is(NodeFlag.FAIL) ? Health.FAILED : node.is(NodeFlag.PFAIL) ? Health.SUSPECTED : Health.UP;
        }

        @Override
        public long silence() {
            return node.pingSent == 0 ? 0 : host.now() - Math.max(node.pingSent, node.lastData);
        }

        @Override
        public String toString() {
            return node.ip();
        }
    }

    FailoverAdapter(ClusterContext cluster, MessageSender sender, ManualFailover manual, ClusterRoles roles,
            Function<Host, Failover> design) {
        this.cluster = cluster;
        this.sender = sender;
        this.manual = manual;
        this.roles = roles;
        this.design = design;
    }

    /// Replacements for Readis's own classes, which pass every event on.
    FailoverParts parts() {
        return new FailoverParts(new Detection(), new Election(), new Voting());
    }

    private final class Detection extends FailureDetector {

        Detection() {
            super(cluster, sender);
        }

        /// For CLUSTER COUNT-FAILURE-REPORTS.
        @Override
        int reports(ClusterNode node) {
            return node.failureReports.size();
        }

        @Override
        void addReport(ClusterNode node, ClusterNode reporter) {
            node.failureReports.put(reporter, now());
            protocol().onGossip(member(reporter), member(node), true);
        }

        @Override
        void removeReport(ClusterNode node, ClusterNode reporter) {
            node.failureReports.remove(reporter);
            if (reporter.isMaster()) {
                protocol().onGossip(member(reporter), member(node), false);
            }
        }

        @Override
        void suspect(ClusterNode node) {
            // The protocol has its own timeouts.
        }

        @Override
        void onFail(ClusterNode reporter, Failure failure) {
            cluster.map().node(failure.id()).filter(node -> node != cluster.myself())
                    .ifPresent(node -> protocol().onFail(member(node)));
        }

        @Override
        void onPong(ClusterNode node) {
            node.lastPong = now();
            node.pingSent = 0;
            protocol().onPong(member(node));
        }
    }

    private final class Election extends ReplicaElection {

        Election() {
            super(cluster, sender, manual, roles);
        }

        @Override
        void onVote(ClusterNode voter, long epoch) {
            protocol().onVote(member(voter), epoch);
        }

        @Override
        void advance() {
            protocol().tick();
        }
    }

    private final class Voting extends VoteGranting {

        Voting() {
            super(cluster, sender);
        }

        /// Drops the request of a replica that claims slots which have changed owner since.
        @Override
        void onRequest(ClusterNode replica, Header request) {
            if (request.slots().stream().noneMatch(slot -> cluster.map().claimEpoch(slot) > request.configEpoch())) {
                protocol().onVoteRequest(member(replica), request.currentEpoch(), request.isForced());
            }
        }
    }

    /// Created at the first event, when `nodes.conf` has been read.
    private Failover protocol() {
        protocol = protocol.or(() -> Optional.of(design.apply(this)));
        return protocol.orElseThrow();
    }

    private Node member(ClusterNode node) {
        return new Member(node, this);
    }

    private static ClusterNode entry(Node node) {
        return ((Member) node).node();
    }

    @Override
    public long now() {
        return cluster.now();
    }

    @Override
    public long timeout() {
        return cluster.nodeTimeout();
    }

    @Override
    public RandomGenerator random() {
        return new BiasedRandom(cluster.random(), () -> cluster.myself().nickname());
    }

    @Override
    public void log(String text) {
        cluster.notices().notice(text);
    }

    @Override
    public Node myself() {
        return member(cluster.myself());
    }

    @Override
    public List<Node> peers() {
        return cluster.map().nodes().stream().filter(node -> node != cluster.myself() && !node.is(NodeFlag.HANDSHAKE))
                .map(this::member).toList();
    }

    @Override
    public void setHealth(Node node, Node.Health health) {
        if (health != node.health()) {
            log("Health of %s set to %s".formatted(node, health));
        }
        entry(node).set(NodeFlag.PFAIL, health == Node.Health.SUSPECTED);
        entry(node).set(NodeFlag.FAIL, health == Node.Health.FAILED);
    }

    @Override
    public void broadcastFail(Node node) {
        sender.broadcastFail(entry(node));
    }

    @Override
    public void broadcastHeartbeat() {
        sender.broadcastPong(_ -> true);
    }

    @Override
    public boolean isFailoverRequested() {
        return manual.isReady();
    }

    @Override
    public boolean isDataTooOld() {
        long factor = cluster.settings().validityFactor().value();
        long limit = cluster.host().masterPingPeriod() + timeout() * (factor + 1);
        return cluster.map().isAwaitingSync() || (factor != 0 && cluster.host().masterSilence() > limit);
    }

    @Override
    public long epoch() {
        return cluster.map().epochs().current();
    }

    @Override
    public long requestVotes() {
        long epoch = cluster.map().epochs().increment();
        log("Starting a failover election for epoch %s.".formatted(epoch));
        sender.requestVotes();
        return epoch;
    }

    @Override
    public void vote(Node candidate) {
        sender.send(MessageType.AUTH_ACK, entry(candidate));
        log("Failover auth granted to %s for epoch %s".formatted(entry(candidate), epoch()));
    }

    @Override
    public void saveLastVote(long epoch) {
        cluster.map().epochs().recordVote(epoch);
    }

    @Override
    public long lastVote() {
        return cluster.map().epochs().lastVote();
    }

    @Override
    public void takeOver(long epoch) {
        if (cluster.myself().master().isEmpty()) {
            throw new IllegalStateException("only a replica can take over");
        }
        log("Failover election won: I'm the new master.");
        cluster.myself().setConfigEpoch(epoch);
        log("configEpoch set to " + epoch + " after successful failover");
        roles.replaceMaster();
    }
}
