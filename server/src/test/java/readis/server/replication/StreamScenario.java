package readis.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import readis.persistence.CrashPointDisk.Fault;
import readis.protocol.ReplyText;
import readis.server.SteppedServer;
import readis.server.client.TestClient;

/// Runs events on a master and its replica, and compares the replica with a model after each step.
///
/// The model is the list of the states that the replica may still pass through. The first is the one that it has.
final class StreamScenario {

    enum Event {
        WRITE, TRANSACTION, SELECT, BLOCKED_POP, SCRIPT_ON_MASTER, SCRIPT_ON_REPLICA, STEP, CATCH_UP,
        SET_WITH_TTL, APPEND_KEEPING_TTL, PERSIST,
        LINK_BREAKS, REPLICA_RESTARTS, MASTER_SHUTS_DOWN, FULL_SYNC, FULL_SYNC_WITH_FAILED_SAVE, PSYNC_REFUSED, ROLES_SWAP
    }

    /// The only key that gets a TTL, `t` in database 1. So the master's data changes at most once per step by itself.
    private static final String EXPIRING_KEY = "1:t";
    /// Outlasts several events, but neither a restart nor a slow script.
    private static final int TTL_MS = Deployment.DOWNTIME_MS - 1000;

    private final Deployment servers;
    private final Fault fault;
    private final List<Map<String, String>> states = new ArrayList<>(List.of(Map.of()));
    private TestClient client;
    /// How many of the states lack the client's last write.
    private int statesWithoutWrite;

    StreamScenario(Deployment servers, Fault fault) {
        this.servers = servers;
        this.fault = fault;
        connect();
    }

    private void connect() {
        client = servers.master.connect();
        client.send("SELECT 1");
        statesWithoutWrite = 0;
    }

    void run(Event event) {
        switch (event) {
            case WRITE -> write("APPEND a w");
            case TRANSACTION -> write("MULTI", "APPEND a t", "APPEND b t", "EXEC");
            case SELECT -> client.send("SELECT " + (client.session().database() + 1) % 3);
            case SET_WITH_TTL -> writeExpiringKey("SET t v PX " + TTL_MS);
            case APPEND_KEEPING_TTL -> writeExpiringKey("APPEND t w");
            case PERSIST -> writeExpiringKey("PERSIST t");
            case BLOCKED_POP -> popWhenServed();
            case SCRIPT_ON_MASTER -> write(SteppedServer.SLOW_WRITES);
            case SCRIPT_ON_REPLICA -> {
                write("APPEND a r");
                servers.master.round();
                servers.replica.connect().send(SteppedServer.SLOW_SCRIPT);
                assertThat(servers.replica.data()).as("the data when the script ends").isEqualTo(states.getFirst());
            }
            case STEP -> IntStream.range(0, 12).forEach(_ -> step()); // over a second, the period of ACKs and retries
            case CATCH_UP -> catchUp();
            case LINK_BREAKS -> servers.toReplica.resetAfter(30); // bytes, so that a command is usually cut
            case REPLICA_RESTARTS -> {
                finishLoading();
                servers.restartReplica();
            }
            case MASTER_SHUTS_DOWN -> shutDownMaster();
            case FULL_SYNC, FULL_SYNC_WITH_FAILED_SAVE, PSYNC_REFUSED -> {
                finishLoading();
                servers.master.run("ACL SETUSER default " + (event == Event.PSYNC_REFUSED ? "-psync" : "+psync"));
                servers.master.disk.inject(event == Event.FULL_SYNC_WITH_FAILED_SAVE ? fault : Fault.NONE);
                servers.divergeReplica();
                beginHistory();
            }
            case ROLES_SWAP -> {
                servers.master.disk.heal();
                servers.toReplica.heal();
                finishLoading();
                servers.swapRoles();
                beginHistory();
            }
        }
        if (client.ask("WAIT 0 0").equals("1")) {
            assertThat(statesWithoutWrite).as("writes that WAIT confirms, but the replica lacks (SRV-62)").isZero();
        }
        step();
    }

    private void write(String... requests) {
        List.of(requests).forEach(client::send);
        statesWithoutWrite = states.size();
        states.add(servers.master.data());
    }

    /// The APPEND makes the new state, and the one after the key has expired, differ from all earlier ones.
    private void writeExpiringKey(String request) {
        write("MULTI", "APPEND a e", "SELECT 1", request, "SELECT " + client.session().database(), "EXEC");
    }

    /// Adds a state if the master has deleted the expired key. Nothing else may change without a write.
    private void noteExpiry() {
        Map<String, String> data = servers.master.data();
        if (!data.equals(states.getLast())) {
            Map<String, String> afterExpiry = new TreeMap<>(states.getLast());
            afterExpiry.remove(EXPIRING_KEY);
            assertThat(data).as("the master's data, which no client has changed").isEqualTo(afterExpiry);
            states.add(data);
        }
    }

    private void popWhenServed() {
        int database = client.session().database();
        client.send("BLPOP jobs 0");
        servers.master.run("SELECT " + database, "MULTI", "APPEND a p", "RPUSH jobs one", "EXEC");
        assertThat(client.takeReceived()).map(ReplyText::of).containsExactly("[jobs one]");
        states.add(new TreeMap<>(servers.master.data()));
        states.getLast().put(database + ":jobs", "list");
        write();
    }

    /// A replica refuses SAVE and REPLICAOF while it loads a snapshot.
    private void finishLoading() {
        stepUntil("the replica is not loading", () -> !servers.replica.files.loader().isLoading());
    }

    /// The replica has data that is no state of its master, and may only replace it with the current one.
    private void beginHistory() {
        states.clear();
        states.addAll(List.of(servers.replica.data(), servers.master.data()));
        connect();
    }

    private void shutDownMaster() {
        servers.master.disk.heal();
        write("APPEND a s", "SHUTDOWN SAVE");
        stepUntil("the master stops", servers.master.shutdown::isStopping);
        step();
        if (servers.replica.info("master_link_status").equals("up")
                && servers.master.info("connected_slaves").equals("1")) {
            assertThat(servers.replica.data()).as("what the master has waited for").isEqualTo(states.getLast());
        }
        servers.restartMaster();
        noteExpiry();
        connect();
    }

    /// A replica that has fallen back to SYNC has an ID of its own, and acknowledges no offset.
    private void catchUp() {
        servers.toReplica.heal();
        stepUntil("the replica confirms its master's data", () -> servers.replica.data().equals(states.getLast())
                && (client.ask("WAIT 0 0").equals("1")
                        || !servers.replica.info("master_replid").equals(servers.master.info("master_replid"))));
    }

    /// The limit is above `shutdown-timeout`, and far below `repl-timeout`, which would hide a stalled link.
    private void stepUntil(String what, BooleanSupplier condition) {
        for (int steps = 0; !condition.getAsBoolean(); steps++) {
            assertThat(steps).as("steps until %s", what).isLessThan(110);
            step();
        }
    }

    private void step() {
        servers.step();
        noteExpiry();
        Map<String, String> data = servers.replica.data();
        assertThat(states).contains(data);
        int passed = states.lastIndexOf(data);
        states.subList(0, passed).clear();
        statesWithoutWrite = Math.max(0, statesWithoutWrite - passed);
        assertThat(servers.replica.statistics.unexpectedErrors).isZero();
    }
}
