package readis.testing;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import readis.protocol.Reply;
import readis.protocol.command.Command;
import readis.protocol.command.CommandFlag;
import readis.protocol.command.Gate;
import readis.protocol.command.Session;
import readis.server.EmbeddedServer;

/// Injects server faults, to test how an application handles them. Faults can be combined, and last until [#end].
public final class Faults {

    private static final Gate.Verdict LOADING =
            new Gate.Verdict.Answer(Reply.error("LOADING Redis is loading the dataset in memory"));
    private static final Gate.Verdict OUT_OF_MEMORY =
            new Gate.Verdict.Answer(Reply.error("OOM command not allowed when used memory > 'maxmemory'."));

    private volatile boolean isLoading;
    private volatile boolean isOutOfMemory;
    private volatile long delayMillis;

    /// Set before the first request can come.
    private EmbeddedServer server;
    private int port;
    private final Supplier<List<EmbeddedServer>> replicas;
    private boolean hasFailedOver;

    /// @param replicas the replicas of the target server
    Faults(Supplier<List<EmbeddedServer>> replicas) {
        this.replicas = replicas;
    }

    void of(EmbeddedServer broken) {
        server = broken;
        port = broken.port();
    }

    /// Refuses new connections, as if the server were down. Existing ones stay open; see [#cutConnections].
    public void refuseConnections() {
        server.ask("CONFIG", "SET", "port", "0");
    }

    /// Closes the connections of all clients once. They may connect again, unless that [is refused][#refuseConnections].
    public void cutConnections() {
        server.ask("CLIENT", "KILL", "TYPE", "normal");
        server.ask("CLIENT", "KILL", "TYPE", "pubsub");
    }

    /// Delays every command. The delay is in real time, unaffected by [TestRedis#advance].
    public void delayReplies(Duration delay) {
        delayMillis = delay.toMillis();
    }

    /// Commands that need the data get the error `LOADING`, as from a server that has just started.
    public void answerLoading() {
        isLoading = true;
    }

    /// Commands that may need more memory get the error `OOM`, as when `maxmemory` is reached and nothing can be evicted.
    public void answerOutOfMemory() {
        isOutOfMemory = true;
    }

    /// A replica takes over: this server becomes its replica and refuses to write, with the error `READONLY`.
    ///
    /// @throws IllegalStateException when there is no replica
    public void failOver() {
        if (server.ask("FAILOVER") instanceof Reply.Error error) {
            throw new IllegalStateException(error.text().toString());
        }
        hasFailedOver = true;
        ServerGroup.await("no replica has taken over", () -> {
            Map<String, String> state = ServerGroup.replication(server);
            return "up".equals(state.get("master_link_status")) && "no-failover".equals(state.get("master_failover_state"));
        });
    }

    private void failBack() {
        server.ask("REPLICAOF", "NO", "ONE");
        replicas.get().forEach(replica -> replica.ask("REPLICAOF", TestRedis.HOST, String.valueOf(port)));
        hasFailedOver = false;
    }

    /// Ends all faults. After a [failover][#failOver], this server becomes the master again.
    public void end() {
        if (hasFailedOver) {
            failBack();
        }
        isLoading = false;
        isOutOfMemory = false;
        delayMillis = 0;
        server.ask("CONFIG", "SET", "port", String.valueOf(port));
    }

    /// The gate that applies the faults to requests, on the command thread.
    ///
    /// @param isNew whether the request has not waited yet
    Gate.Verdict check(Session session, Command command, boolean isNew) {
        if (delayMillis > 0 && isNew) {
            CompletableFuture.delayedExecutor(delayMillis, TimeUnit.MILLISECONDS).execute(() -> server.resume(session));
            return Gate.Verdict.POSTPONE;
        }
        if (isLoading && !command.has(CommandFlag.LOADING)) {
            return LOADING;
        }
        return isOutOfMemory && command.has(CommandFlag.DENYOOM) ? OUT_OF_MEMORY : Gate.Verdict.PASS;
    }
}
