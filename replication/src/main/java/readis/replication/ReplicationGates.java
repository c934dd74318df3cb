package readis.replication;

import static readis.protocol.command.CommandFlag.MAY_REPLICATE;
import static readis.protocol.command.CommandFlag.READONLY;
import static readis.protocol.command.CommandFlag.WRITE;

import java.time.InstantSource;
import java.util.Set;
import java.util.function.Supplier;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.Gate;
import readis.protocol.command.Session;
import readis.storage.Effects;
import readis.storage.hashes.FieldsClause;

/// The gates of replication: READONLY, NOREPLICAS and MASTERDOWN (law REP-13).
///
/// Owned by the command thread.
public final class ReplicationGates {

    private static final Gate.Verdict READ_ONLY = new Gate.Verdict.Answer(
            Reply.error("READONLY You can't write against a read only replica."));
    private static final Gate.Verdict TOO_FEW_REPLICAS = new Gate.Verdict.Answer(
            Reply.error("NOREPLICAS Not enough good replicas to write."));
    private static final Gate.Verdict MASTER_DOWN = new Gate.Verdict.Answer(
            Reply.error("MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'."));
    private static final Gate.Verdict STALE_IN_SCRIPT = new Gate.Verdict.Answer(
            Reply.error("ERR Can not execute the command on a stale replica"));
    private static final Gate.Verdict NOT_FOR_REPLICAS = new Gate.Verdict.Answer(
            Reply.error("ERR Replica can't interact with the keyspace"));
    private static final Gate.Verdict FOREIGN_REPLICA = new Gate.Verdict.Answer(Reply.error("ERR a replica is attached that "
            + "may not support hash field TTLs. " + SyncRequests.FIELD_TTL_ADVICE));
    private static final Set<String> GIVING_DEADLINES =
            Set.of("hexpire", "hpexpire", "hexpireat", "hpexpireat", "hsetex", "hgetex");
    private static final Set<String> TIMES = Set.of("ex", "px", "exat", "pxat");

    private final ReplicationNode node;
    private final ReplicationSettings settings;
    private final ReplicaSettings replicaSettings;
    private final InstantSource clock;
    private final Supplier<Effects> effects;

    ReplicationGates(ReplicationNode node, ReplicationSettings settings, ReplicaSettings replicaSettings,
            InstantSource clock, Supplier<Effects> effects) {
        this.node = node;
        this.settings = settings;
        this.replicaSettings = replicaSettings;
        this.clock = clock;
        this.effects = effects;
    }

    /// Whether every client may write, as far as replication is concerned.
    public boolean takesWrites() {
        return node.isMaster() && !settings.needsReplicas();
    }

    /// Rejects writes on a read-only replica, and on a master with too few good replicas. A script that has already written
    /// may finish.
    public Gate.Verdict checkWrite(Session session, boolean isWrite) {
        if (!isWrite || session.isReplay()) {
            return Gate.Verdict.PASS;
        }
        if (!node.isMaster()) {
            return replicaSettings.isReadOnly().value() ? READ_ONLY : Gate.Verdict.PASS;
        }
        boolean isEnough = !settings.needsReplicas()
                || node.masterRole().countGood(clock.millis()) >= settings.minReplicas().value()
                || session.isScript() && effects.get().hasChanged();
        return isEnough ? Gate.Verdict.PASS : TOO_FEW_REPLICAS;
    }

    /// Rejects keyspace commands on a replica's connection. Replicas are exempt from pauses, and could otherwise bypass
    /// one.
    public Gate.Verdict checkSender(Session session, Command command, Request request) {
        return node.masterRole().isAttached(session.id())
                && (command.has(READONLY) || command.has(WRITE) || command.has(MAY_REPLICATE))
                ? NOT_FOR_REPLICAS : Gate.Verdict.PASS;
    }

    /// Rejects hash field TTLs while a replica that lacks them is attached.
    public Gate.Verdict checkOldReplicas(Session session, Command command, Request request) {
        return node.masterRole().hasForeignReplicas() && node.isMaster() && GIVING_DEADLINES.contains(command.name())
                && givesDeadline(command, request) ? FOREIGN_REPLICA : Gate.Verdict.PASS;
    }

    /// HSETEX and HGETEX set a TTL only with a time option.
    private static boolean givesDeadline(Command command, Request sent) {
        Request request = FieldsClause.movedToEnd(sent, command.name().equals("hsetex") ? 2 : 1);
        for (int i = 2; i < request.size() && !request.word(i).equalsIgnoreCase("fields"); i++) {
            if (TIMES.contains(request.word(i).toLowerCase().toLatin1())) {
                return true;
            }
        }
        return !command.name().endsWith("etex");
    }

    /// Whether the link is down and `replica-serve-stale-data` is `no`.
    public boolean isStale() {
        return node.isLinkDown() && !replicaSettings.servesStaleData().value();
    }

    /// Rejects commands that need current data while the replica [is stale][#isStale].
    ///
    /// @param needsData whether the request, or one queued in it, lacks the `stale` flag
    public Gate.Verdict checkStale(Session session, boolean needsData) {
        if (!isStale() || !needsData) {
            return Gate.Verdict.PASS;
        }
        return session.isScript() ? STALE_IN_SCRIPT : MASTER_DOWN;
    }
}
