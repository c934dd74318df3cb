package readis.sentinel;

import java.util.List;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.sentinel.SentinelAction.Level;
import readis.sentinel.Timings.Name;

/// The failure detector. An instance is *subjectively down* (SDOWN) when this sentinel gets no valid reply from it, and a
/// master is *objectively down* (ODOWN) when a quorum of sentinels agree (law SEN-7).
final class DownDetector {

    /// For how many ask periods a peer's reply stays valid.
    private static final int REPLY_VALIDITY = 5;

    private final SentinelState state;

    DownDetector(SentinelState state) {
        this.state = state;
    }

    void checkSubjectivelyDown(Instance instance) {
        boolean isDown = instance.link.unresponsiveFor(state.now()) > instance.master().downAfter
                || instance instanceof MonitoredMaster master && isUnusable(master);
        if (isDown && !instance.isSubjectivelyDown) {
            state.event(Level.WARNING, "+sdown", instance);
            instance.downSince = state.now();
        } else if (!isDown && instance.isSubjectivelyDown) {
            state.event(Level.WARNING, "-sdown", instance);
            instance.wasSentScriptKill = false;
        }
        instance.isSubjectivelyDown = isDown;
    }

    /// Whether a responsive master has reported the replica role, or has been loading after a restart, for too long.
    private boolean isUnusable(MonitoredMaster master) {
        long asReplica = master.reportedRole == Instance.Role.REPLICA ? state.now() - master.roleSince : 0;
        return asReplica - 2 * state.timings.get(Name.INFO_PERIOD) > master.downAfter
                || master.isRebooting && state.now() - master.rebootSince > master.rebootDownAfter;
    }

    void checkObjectivelyDown(MonitoredMaster master) {
        long reports = 1 + master.sentinels().stream().filter(peer -> peer.reportsMasterDown).count();
        boolean isDown = master.isSubjectivelyDown && reports >= master.quorum;
        if (isDown && !master.isObjectivelyDown) {
            state.event(Level.WARNING, "+odown", master, " #quorum " + reports + "/" + master.quorum);
            master.objectivelyDownSince = state.now();
        } else if (!isDown && master.isObjectivelyDown) {
            state.event(Level.WARNING, "-odown", master);
        }
        master.isObjectivelyDown = isDown;
    }

    /// Expires old replies and polls the peers that are due (Redis: `sentinelAskMasterStateToOtherSentinels`).
    void askPeers(MonitoredMaster master) {
        long period = state.timings.get(Name.ASK_PERIOD);
        for (KnownSentinel peer : master.sentinels()) {
            long age = state.now() - peer.lastDownReply;
            if (age > REPLY_VALIDITY * period) {
                peer.reportsMasterDown = false;
                peer.vote = peer.vote.withoutCandidate();
            }
            if (age >= period) {
                ask(master, peer);
            }
        }
    }

    void askPeersNow(MonitoredMaster master) {
        master.sentinels().forEach(peer -> ask(master, peer));
    }

    /// During a failover the request carries this sentinel's ID, which makes it a vote request as well.
    private void ask(MonitoredMaster master, KnownSentinel peer) {
        if (master.isSubjectivelyDown && !peer.link.isDisconnected) {
            String candidate = master.failover.isInProgress() ? state.durable.id() : Vote.NO_CANDIDATE;
            Request request = peer.request("SENTINEL", "is-master-down-by-addr", state.announced(master.address),
                    String.valueOf(master.address.port()), String.valueOf(state.durable.currentEpoch()), candidate);
            peer.link.send(request, reply -> handleReply(peer, reply));
        }
    }

    private void handleReply(KnownSentinel peer, Reply reply) {
        if (reply instanceof Reply.Array(List<Reply> items) && items.size() == 3
                && items.get(0) instanceof Reply.Int(long down)
                && items.get(1) instanceof Reply.Bulk(Bytes candidate) && items.get(2) instanceof Reply.Int(long epoch)) {
            peer.lastDownReply = state.now();
            peer.reportsMasterDown = down == 1;
            Vote vote = new Vote(candidate.toString(), epoch);
            if (vote.hasCandidate()) {
                if (peer.vote.epoch() != epoch) {
                    state.log(Level.NOTICE, peer.name + " voted for " + candidate + " " + epoch);
                }
                peer.vote = vote;
            }
        }
    }
}
