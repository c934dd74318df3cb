package readis.testing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import readis.protocol.Reply;
import readis.protocol.command.Gate;
import readis.server.execution.FaultInjector;

/// Injects server faults, to test how an application handles them. Faults can be combined, and last until [#end].
public final class Faults {

    private final TestRedis redis;
    private final RequestInterceptor interceptor;
    private final List<Gate> gates = new ArrayList<>();
    private boolean isLoading;
    private boolean isOutOfMemory;

    Faults(TestRedis redis, RequestInterceptor interceptor) {
        this.redis = redis;
        this.interceptor = interceptor;
    }

    /// Refuses new connections, as if the server were down. Existing ones stay open; see [#cutConnections].
    public void refuseConnections() {
        redis.listenOn(0);
    }

    /// Closes the connections of all clients once. They may connect again, unless that [is refused][#refuseConnections].
    public void cutConnections() {
        redis.control().require("CLIENT", "KILL", "TYPE", "normal");
        redis.control().require("CLIENT", "KILL", "TYPE", "pubsub");
    }

    /// Delays every command. The delay is in real time, unaffected by [TestRedis#advance].
    public void delayReplies(Duration delay) {
        interceptor.delayAll(delay.toMillis());
    }

    /// Commands that need the data get the error `LOADING`, as from a server that has just started.
    public synchronized void answerLoading() {
        isLoading = true;
        inject();
    }

    /// Commands that may need more memory get the error `OOM`, as when `maxmemory` is reached and nothing can be evicted.
    public synchronized void answerOutOfMemory() {
        isOutOfMemory = true;
        inject();
    }

    /// Begins a fault for one command; see [FaultTarget#onCommand].
    public FaultTarget onCommand(String name) {
        return new FaultTarget(this).onCommand(name);
    }

    /// Begins a fault for one key; see [FaultTarget#onKey].
    public FaultTarget onKey(String key) {
        return new FaultTarget(this).onKey(key);
    }

    /// A replica takes over: this server becomes its replica and refuses to write, with the error `READONLY`. If there are
    /// sentinels, they perform the failover and announce the new master.
    ///
    /// @throws IllegalStateException when there is no replica
    public synchronized void failOver() {
        redis.replicaSet().failOver();
    }

    /// Ends all faults. On return, delayed commands have run. After a [failover][#failOver], this server is the master
    /// again.
    public synchronized void end() {
        isLoading = false;
        isOutOfMemory = false;
        gates.clear();
        inject();
        interceptor.clear();
        redis.listenOn(redis.port());
        redis.server().drain();
        redis.replicaSet().failBack();
    }

    boolean hasCommand(String fullName) {
        return redis.control().require("COMMAND", "INFO", fullName) instanceof Reply.Array(List<Reply> found)
                && found.getFirst() instanceof Reply.Array;
    }

    RequestInterceptor interceptor() {
        return interceptor;
    }

    synchronized void addToGates(Gate gate) {
        gates.addFirst(gate);
        inject();
    }

    private void inject() {
        redis.server().inject(new FaultInjector.Plan(isOutOfMemory, isLoading, List.copyOf(gates)));
    }
}
