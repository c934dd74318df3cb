package readis.sentinel;

import java.util.Optional;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.sentinel.FailoverState.AwaitingPromotion;
import readis.sentinel.Instance.Role;
import readis.sentinel.MonitoredReplica.Reconfiguration;
import readis.sentinel.SentinelAction.Level;
import readis.sentinel.Timings.Name;

/// Handles INFO replies: discovers replicas, follows the progress of a failover, and corrects servers whose role or master
/// contradicts the current configuration (Redis: `sentinelRefreshInstanceInfo`).
final class InfoReader {

    private final SentinelState state;
    private final Membership membership;
    private final RoleChanges roles;
    private final SentinelFailover failover;

    InfoReader(SentinelState state, Membership membership, RoleChanges roles, SentinelFailover failover) {
        this.state = state;
        this.membership = membership;
        this.roles = roles;
        this.failover = failover;
    }

    void read(Instance instance, Reply reply) {
        switch (reply) {
            case Reply.Bulk(Bytes text) -> read(instance, text.toString());
            case Reply.Verbatim(_, Bytes text) -> read(instance, text.toString());
            default -> { }
        }
    }

    private void read(Instance instance, String text) {
        InfoReport report = InfoReport.of(text);
        instance.info = Optional.of(text);
        instance.infoAt = state.now();
        report.id().ifPresent(id -> updateRunId(instance, id));
        if (instance instanceof MonitoredMaster master) {
            report.replicas().forEach(address -> state.resolve(address.getKey(), address.getValue())
                    .ifPresent(resolved -> membership.discoverReplica(master, resolved)));
        }
        if (instance instanceof MonitoredReplica replica) {
            updateReplication(replica, report);
        }
        report.role().ifPresent(role -> updateRole(instance, role));
        if (!state.isTilted() && instance instanceof MonitoredReplica replica && report.role().isPresent()) {
            reconcile(replica);
        }
    }

    private void updateRunId(Instance instance, String id) {
        if (instance.id.isPresent() && !instance.id.get().equals(id)) {
            state.event(Level.NOTICE, "+reboot", instance);
            if (instance instanceof MonitoredMaster master && master.rebootDownAfter != 0) {
                master.isRebooting = true;
                master.rebootSince = state.now();
            }
        }
        instance.id = Optional.of(id);
    }

    private void updateReplication(MonitoredReplica replica, InfoReport report) {
        replica.linkDownTime = 1000 * report.number("master_link_down_since_seconds", 0);
        if (report.role().equals(Optional.of(Role.REPLICA))) {
            Optional<String> host = report.field("master_host").or(() -> replica.masterHost);
            int port = (int) report.number("master_port", replica.masterPort);
            if (port != replica.masterPort || !host.orElse("").equalsIgnoreCase(replica.masterHost.orElse(""))) {
                replica.masterSince = state.now();
            }
            replica.masterHost = host;
            replica.masterPort = port;
            replica.isLinkUp = report.field("master_link_status").map("up"::equalsIgnoreCase).orElse(replica.isLinkUp);
            replica.priority = (int) report.number("slave_priority", replica.priority);
            replica.offset = report.number("slave_repl_offset", replica.offset);
            replica.isAnnounced = report.number("replica_announced", replica.isAnnounced ? 1 : 0) != 0;
        }
    }

    private void updateRole(Instance instance, Role role) {
        if (role != instance.reportedRole) {
            instance.reportedRole = role;
            instance.roleSince = state.now();
            if (instance instanceof MonitoredReplica replica && role == Role.REPLICA) {
                replica.masterSince = state.now();
            }
            boolean isExpected = (role == Role.MASTER) == instance instanceof MonitoredMaster;
            state.event(Level.VERBOSE, isExpected ? "+role-change" : "-role-change", instance,
                    " new reported role is " + role);
        }
    }

    /// A mismatch may come from a failover that this sentinel has not learned of yet, so it waits before correcting one.
    private void reconcile(MonitoredReplica replica) {
        MonitoredMaster master = replica.master();
        if (replica.reportedRole == Role.MASTER) {
            if (replica.isSelected() && master.failover.state() instanceof AwaitingPromotion promotion) {
                failover.confirmPromotion(master, promotion);
            } else if (!replica.isSelected()
                    && isStableFor(replica, 4 * state.timings.get(Name.PUBLISH_PERIOD), replica.roleSince)) {
                repoint(replica, "+convert-to-slave");
            }
            return;
        }
        if (!follows(replica, master.address) && isStableFor(replica, master.failover.timeout, replica.masterSince)) {
            repoint(replica, "+fix-slave-config");
        }
        master.failover.state().selected().ifPresent(promoted -> updateProgress(replica, promoted));
    }

    private boolean isStableFor(MonitoredReplica replica, long milliseconds, long since) {
        return isSane(replica.master()) && state.now() - Math.max(since, replica.downSince) > milliseconds;
    }

    private boolean isSane(MonitoredMaster master) {
        return master.reportedRole == Role.MASTER && !master.isSubjectivelyDown
                && state.now() - master.infoAt < 2 * state.timings.get(Name.INFO_PERIOD);
    }

    private void repoint(MonitoredReplica replica, String event) {
        roles.replicate(replica, replica.master().address);
        state.event(Level.NOTICE, event, replica);
    }

    private boolean follows(MonitoredReplica replica, ServerAddress master) {
        return replica.masterHost.flatMap(host -> state.resolve(host, replica.masterPort))
                .filter(master::isSame).isPresent();
    }

    /// Tracks a replica that was pointed at the promoted one.
    private void updateProgress(MonitoredReplica replica, MonitoredReplica promoted) {
        if (replica.reconfiguration == Reconfiguration.SENT && follows(replica, promoted.address)) {
            replica.reconfiguration = Reconfiguration.IN_PROGRESS;
            state.event(Level.NOTICE, "+slave-reconf-inprog", replica);
        }
        if (replica.reconfiguration == Reconfiguration.IN_PROGRESS && replica.isLinkUp) {
            replica.reconfiguration = Reconfiguration.DONE;
            state.event(Level.NOTICE, "+slave-reconf-done", replica);
        }
    }
}
