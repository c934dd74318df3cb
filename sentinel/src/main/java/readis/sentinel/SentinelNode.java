package readis.sentinel;

import java.time.InstantSource;
import java.util.List;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;
import readis.protocol.Bytes;
import readis.sentinel.SentinelAction.Level;
import readis.sentinel.Timings.Name;

/// One sentinel as a state machine: events in, actions out.
///
/// It does no I/O and its clock is injected, so a test can run several sentinels in one thread on a simulated network.
///
/// On each tick it polls every instance, checks for failures and advances failovers. After a clock jump it enters TILT
/// mode, in which it keeps polling but takes no action for 30 seconds (law SEN-8).
///
/// Owned by the command thread.
public final class SentinelNode {

    private final SentinelState state;
    private final InstanceConnector connector;
    private final Membership membership;
    private final HelloExchange hellos;
    private final DownDetector detector;
    private final LeaderElection election;
    private final CrashPlan crashes;
    private final SentinelFailover failover;
    private final InstanceMonitor monitor;
    private long lastTick;

    SentinelNode(SentinelEnvironment environment, InstantSource clock, RandomGenerator random) {
        state = new SentinelState(environment, clock, random);
        connector = new InstanceConnector(state);
        membership = new Membership(state, connector);
        hellos = new HelloExchange(state, membership, connector);
        detector = new DownDetector(state);
        election = new LeaderElection(state);
        crashes = new CrashPlan(state);
        RoleChanges roles = new RoleChanges(state);
        failover = new SentinelFailover(state, membership, roles, election, detector, crashes);
        monitor = new InstanceMonitor(state, connector, new InfoReader(state, membership, roles, failover), hellos);
    }

    SentinelState state() {
        return state;
    }

    Membership membership() {
        return membership;
    }

    InstanceConnector connector() {
        return connector;
    }

    LeaderElection election() {
        return election;
    }

    CrashPlan crashes() {
        return crashes;
    }

    SentinelFailover failover() {
        return failover;
    }

    /// Handles a hello that a peer sent directly.
    void receiveHello(Bytes message) {
        hellos.receive(message);
    }

    /// Handles `event` and returns the actions to perform, in order.
    public List<SentinelAction> on(SentinelEvent event) {
        switch (event) {
            case SentinelEvent.Started() -> start();
            case SentinelEvent.Ticked() -> tick();
            case SentinelEvent.Connected connected -> connector.on(connected);
            case SentinelEvent.Received received -> connector.on(received);
            case SentinelEvent.Closed closed -> connector.on(closed);
            case SentinelEvent.ScriptStarted(long job, OptionalLong process) -> state.scripts.started(job, process);
            case SentinelEvent.ScriptEnded(long job, int status, int signal) -> state.scripts.ended(job, status, signal);
        }
        return state.takeActions();
    }

    private void start() {
        state.durable.markLoaded();
        if (state.durable.id().isEmpty()) {
            state.durable.setId(state.newId());
        }
        state.log(Level.NOTICE, "Sentinel ID is " + state.durable.id());
        for (MonitoredMaster master : state.durable.masters()) {
            state.event(Level.WARNING, "+monitor", master, " quorum " + master.quorum);
        }
    }

    private void tick() {
        if (lastTick == 0) {
            startTimers();
        }
        checkTilt();
        state.durable.masters().forEach(this::handle);
        state.scripts.tick();
    }

    /// Timers run from the first tick, so that a slow start counts neither as a stall nor as unresponsive servers.
    private void startTimers() {
        lastTick = state.now();
        state.durable.masters().forEach(master -> master.instances().forEach(instance -> instance.link.restart(lastTick)));
    }

    /// A long or negative gap between ticks means that the process stalled or the clock was set, which invalidates all
    /// running timeouts (Redis: `sentinelCheckTiltCondition`).
    private void checkTilt() {
        long elapsed = state.now() - lastTick;
        if (elapsed < 0 || elapsed > state.timings.get(Name.TILT_TRIGGER)) {
            state.tiltedSince = state.now();
            state.event(Level.WARNING, "+tilt", "#tilt mode entered");
        } else if (state.isTilted() && state.now() - state.tiltedSince >= state.timings.get(Name.TILT_PERIOD)) {
            state.tiltedSince = 0;
            state.event(Level.WARNING, "-tilt", "#tilt mode exited");
        }
        lastTick = state.now();
    }

    /// The master comes first, so that its replicas are polled in the same tick in which it becomes ODOWN.
    private void handle(MonitoredMaster master) {
        observe(master);
        if (!state.isTilted()) {
            detector.checkObjectivelyDown(master);
            failover.advance(master);
            detector.askPeers(master);
        }
        master.replicas().forEach(this::observe);
        master.sentinels().forEach(this::observe);
    }

    private void observe(Instance instance) {
        monitor.poll(instance);
        if (!state.isTilted()) {
            connector.closeStale(instance);
            detector.checkSubjectivelyDown(instance);
        }
    }
}
