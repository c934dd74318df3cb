package readis.cluster;

import readis.cluster.ClusterMessage.Failure;

/// Takes the place of Readis's class, and passes its events on.
record FailureDetector(FailoverAdapter host) {

    /// For CLUSTER COUNT-FAILURE-REPORTS.
    int reports(ClusterNode node) {
        return node.failureReports.size();
    }

    void addReport(ClusterNode node, ClusterNode reporter) {
        node.failureReports.put(reporter, host.now());
        host.protocol().onGossip(host.member(reporter), host.member(node), true);
    }

    void removeReport(ClusterNode node, ClusterNode reporter) {
        node.failureReports.remove(reporter);
        if (reporter.isMaster()) {
            host.protocol().onGossip(host.member(reporter), host.member(node), false);
        }
    }

    void suspect(ClusterNode node) {
        // The protocol has its own timeouts.
    }

    void onFail(ClusterNode reporter, Failure failure) {
        host.peer(failure.id()).ifPresent(host.protocol()::onFail);
    }

    void onPong(ClusterNode node) {
        node.lastPong = host.now();
        node.pingSent = 0;
        host.protocol().onPong(host.member(node));
    }
}
