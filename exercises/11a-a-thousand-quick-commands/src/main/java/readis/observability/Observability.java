package readis.observability;

import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.Directive;
import readis.protocol.command.Gate;
import readis.protocol.command.Post;
import readis.protocol.command.Session;
import readis.protocol.command.Subsystem;
import readis.storage.SipHash;

/// Observes every command, and feeds the slow log, the latency monitor, MONITOR and hot-key tracking.
///
/// When there is nothing to record, it costs one comparison before a command and two after it.
///
/// Owned by the command thread.
public final class Observability implements Subsystem {

    private final SlowLog slowLog;
    private final LatencyMonitor latency;
    private final CommandMonitor monitor;
    private final HotKeys hotKeys;
    private final ClientNames clients;
    private long threshold;

    /// @param sender delivers MONITOR's lines
    /// @param commands the latency histogram of each command
    /// @param hashing the keyspace's keyed hash function
    public Observability(InstantSource clock, Post sender, ClientNames clients, CommandLatencies commands,
            SipHash hashing) {
        this.clients = clients;
        slowLog = new SlowLog(clock, clients);
        latency = new LatencyMonitor(clock, commands);
        monitor = new CommandMonitor(clock, sender, clients);
        hotKeys = new HotKeys(clock, hashing);
        directives().forEach(directive -> directive.onChange(_ -> remember()));
        remember();
    }

    /// Caches the lowest threshold, so that `ended` needs one comparison. Hot-key tracking sees every command, so it sets
    /// 0.
    private void remember() {
        hotKeys.follow();
        threshold = hotKeys.isOn() ? 0 : Math.min(slowLog.threshold(), latency.threshold());
    }

    /// The monitor to which other subsystems report their slow events.
    public LatencyMonitor latency() {
        return latency;
    }

    /// Whether a client runs MONITOR or the latency monitor is on. Otherwise [#starts] may be skipped.
    @Override
    public boolean isInUse() {
        return monitor.isOn() || latency.isOn();
    }

    /// A command is about to run.
    public void starts(Session session, Command command, Request request) {
        latency.bursts().starts();
        if (monitor.isOn()) {
            monitor.starts(session, command, request);
        }
    }

    /// Reports a command that ran for `nanos` ns.
    ///
    /// @param database the database in which it started
    /// @param isRetry whether this is the retry of a blocked command
    public void ended(Session session, int database, Command command, Request request, long nanos, boolean isRetry) {
        latency.bursts().ended(command, nanos);
        if (nanos >= threshold) {
            tookLong(session, command, request, nanos);
            if (!clients.isObserver(session)) {
                hotKeys.ran(database, command, request, isRetry);
            }
        }
        if (monitor.isOn() && !isRetry) {
            monitor.ended(session, command, request);
        }
    }

    /// MONITOR omits rejected commands except EXEC, which ends a transaction whose MULTI it has shown.
    public void rejected(Session session, Command command, Request request) {
        if (monitor.isOn() && command.name().equals("exec")) {
            monitor.ended(session, command, request);
        }
    }

    private void tookLong(Session session, Command command, Request request, long nanos) {
        latency.add(command.has(CommandFlag.FAST) ? "fast-command" : "command", nanos);
        if (!session.isBlocked()) {
            addToSlowLog(session, command, request, nanos);
        }
    }

    /// Logs a finished command if it reached the slow log's threshold.
    public void addToSlowLog(Session session, Command command, Request request, long nanos) {
        if (nanos >= slowLog.threshold() && !command.has(CommandFlag.SKIP_SLOWLOG)) {
            slowLog.add(session, command, request, nanos);
        }
    }

    /// The gate: a client that monitors cannot use keys.
    public Gate.Verdict check(Session session, Command command, Request request) {
        return monitor.isOn() ? monitor.check(session, command) : Gate.Verdict.PASS;
    }

    /// Whether the client has run MONITOR.
    public boolean isMonitor(Session session) {
        return monitor.includes(session);
    }

    @Override
    public void tick() {
        hotKeys.tick();
    }

    /// Called at the end of each event loop cycle. Notifies the components that track cycles.
    @Override
    public void beforeSleep() {
        throw new UnsupportedOperationException("11a task 5: The whole server reports bursts");
    }

    @Override
    public void forget(Session session) {
        monitor.forget(session);
    }

    @Override
    public List<Command> commands() {
        return List.of(slowLog.row(), latency.row(), monitor.row(), hotKeys.row());
    }

    @Override
    public List<Directive<?>> directives() {
        return Stream.of(slowLog.directives(), latency.directives(), hotKeys.directives())
                .<Directive<?>>flatMap(List::stream).toList();
    }
}
