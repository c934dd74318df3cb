package readis.sentinel;

import readis.sentinel.Timings.Name;

/// Sends the periodic PING, INFO and hello to each instance (Redis: `sentinelSendPeriodicCommands`).
final class InstanceMonitor {

    private static final int MAX_PENDING = 100;
    private static final long URGENT_INFO_PERIOD = 1000;

    private final SentinelState state;
    private final InstanceConnector connector;
    private final InfoReader infos;
    private final HelloExchange hellos;

    InstanceMonitor(SentinelState state, InstanceConnector connector, InfoReader infos, HelloExchange hellos) {
        this.state = state;
        this.connector = connector;
        this.infos = infos;
        this.hellos = hellos;
    }

    /// Reconnects if necessary and sends the commands that are due.
    void poll(Instance instance) {
        connector.reconnect(instance, hellos::receive);
        InstanceLink link = instance.link;
        if (link.isDisconnected || link.pending() >= MAX_PENDING * link.references) {
            return;
        }
        long now = state.now();
        if (!(instance instanceof KnownSentinel)
                && (instance.infoAt == 0 || now - instance.infoAt > infoPeriod(instance))) {
            link.send(instance.request("INFO"), reply -> infos.read(instance, reply));
        }
        long pingPeriod = Math.min(instance.master().downAfter, state.timings.get(Name.PING_PERIOD));
        if (now - link.lastPong > pingPeriod && now - link.lastPing > pingPeriod / 2) {
            connector.ping(instance);
        }
        if (now - instance.lastHelloSent > state.timings.get(Name.PUBLISH_PERIOD)) {
            hellos.send(instance);
        }
    }

    /// While a master is down its replicas are polled more often: selection needs fresh offsets, and one may be promoted.
    private long infoPeriod(Instance instance) {
        boolean isUrgent = instance instanceof MonitoredReplica replica && (replica.linkDownTime != 0
                || instance.master().isObjectivelyDown || instance.master().failover.isInProgress());
        return isUrgent ? URGENT_INFO_PERIOD : state.timings.get(Name.INFO_PERIOD);
    }
}
