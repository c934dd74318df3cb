package readis.sentinel;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import readis.protocol.Reply;
import readis.sentinel.MonitoredReplica.Reconfiguration;

/// The map of fields that SENTINEL MASTER, REPLICAS and SENTINELS return per instance (Redis:
/// `addReplySentinelRedisInstance`).
final class InstanceReply {

    private final SentinelState state;
    private final Instance instance;
    private final List<Reply.Entry> fields = new ArrayList<>();

    private InstanceReply(SentinelState state, Instance instance) {
        this.state = state;
        this.instance = instance;
    }

    static Reply of(SentinelState state, Instance instance) {
        InstanceReply reply = new InstanceReply(state, instance);
        reply.describe();
        switch (instance) {
            case MonitoredMaster master -> reply.describe(master);
            case MonitoredReplica replica -> reply.describe(replica);
            case KnownSentinel sentinel -> reply.describe(sentinel);
        }
        return new Reply.Map(List.copyOf(reply.fields));
    }

    private void add(String name, Object value) {
        fields.add(Reply.entry(name, Reply.bulk(String.valueOf(value))));
    }

    /// Adds the milliseconds since `time`, or 0 if `time` is unset.
    private void addAge(String name, long time) {
        add(name, time == 0 ? 0 : state.now() - time);
    }

    private void describe() {
        InstanceLink link = instance.link;
        add("name", instance.name);
        add("ip", state.announced(instance.address));
        add("port", instance.address.port());
        add("runid", instance.id.orElse(""));
        add("flags", flags());
        add("link-pending-commands", link.pending());
        add("link-refcount", link.references);
        if (instance instanceof MonitoredMaster master && master.failover.isInProgress()) {
            add("failover-state", master.failover.state().redisName());
        }
        addAge("last-ping-sent", link.pingedSince);
        addAge("last-ok-ping-reply", link.lastAvailable);
        addAge("last-ping-reply", link.lastPong);
        if (instance.isSubjectivelyDown) {
            addAge("s-down-time", instance.downSince);
        }
        if (instance instanceof MonitoredMaster master && master.isObjectivelyDown) {
            addAge("o-down-time", master.objectivelyDownSince);
        }
        add("down-after-milliseconds", instance.master().downAfter);
        if (!(instance instanceof KnownSentinel)) {
            addAge("info-refresh", instance.infoAt);
            add("role-reported", instance.reportedRole);
            addAge("role-reported-time", instance.roleSince);
        }
    }

    private String flags() {
        MonitoredMaster master = instance.master();
        Map<String, Boolean> flags = new LinkedHashMap<>();
        flags.put("s_down", instance.isSubjectivelyDown);
        flags.put("o_down", instance == master && master.isObjectivelyDown);
        flags.put(instance.type(), true);
        flags.put("disconnected", instance.link.isDisconnected);
        switch (instance) {
            case KnownSentinel peer -> flags.put("master_down", peer.reportsMasterDown);
            case MonitoredMaster _ -> {
                flags.put("failover_in_progress", master.failover.isInProgress());
                flags.put("force_failover", master.failover.isForced);
            }
            case MonitoredReplica replica -> {
                flags.put("promoted", replica.isSelected());
                flags.put("reconf_sent", replica.reconfiguration == Reconfiguration.SENT);
                flags.put("reconf_inprog", replica.reconfiguration == Reconfiguration.IN_PROGRESS);
                flags.put("reconf_done", replica.reconfiguration == Reconfiguration.DONE);
            }
        }
        flags.put("script_kill_sent", instance.wasSentScriptKill);
        flags.put("master_reboot", instance == master && master.isRebooting);
        return flags.keySet().stream().filter(flags::get).collect(Collectors.joining(","));
    }

    private void describe(MonitoredMaster master) {
        add("config-epoch", master.durable.configEpoch());
        add("num-slaves", master.replicas().size());
        add("num-other-sentinels", master.sentinels().size());
        add("quorum", master.quorum);
        add("failover-timeout", master.failover.timeout);
        add("parallel-syncs", master.parallelSyncs);
        if (!master.notificationScript.isEmpty()) {
            add("notification-script", master.notificationScript);
        }
        if (!master.reconfigurationScript.isEmpty()) {
            add("client-reconfig-script", master.reconfigurationScript);
        }
    }

    private void describe(MonitoredReplica replica) {
        add("master-link-down-time", replica.linkDownTime);
        add("master-link-status", replica.isLinkUp ? "ok" : "err");
        add("master-host", replica.masterHost.orElse("?"));
        add("master-port", replica.masterPort);
        add("slave-priority", replica.priority);
        add("slave-repl-offset", replica.offset);
        add("replica-announced", replica.isAnnounced ? 1 : 0);
    }

    private void describe(KnownSentinel sentinel) {
        addAge("last-hello-message", sentinel.lastHelloReceived);
        add("voted-leader", sentinel.vote.hasCandidate() ? sentinel.vote.candidate() : "?");
        add("voted-leader-epoch", sentinel.vote.epoch());
    }
}
