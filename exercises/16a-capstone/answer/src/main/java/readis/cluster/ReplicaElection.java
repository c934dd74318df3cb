package readis.cluster;

/// Takes the place of Readis's class, and passes its events on.
record ReplicaElection(FailoverAdapter host) {

    void onVote(ClusterNode voter, long epoch) {
        host.protocol().onVote(host.member(voter), epoch);
    }

    void advance() {
        host.protocol().tick();
    }
}
