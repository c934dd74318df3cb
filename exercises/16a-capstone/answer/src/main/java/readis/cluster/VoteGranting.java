package readis.cluster;

import readis.cluster.ClusterMessage.Header;

/// Takes the place of Readis's class, and passes its events on.
record VoteGranting(FailoverAdapter host) {

    void onRequest(ClusterNode replica, Header request) {
        if (!host.isStale(request)) {
            host.protocol().onVoteRequest(host.member(replica), request.currentEpoch(), request.isForced());
        }
    }
}
