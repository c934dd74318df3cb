package readis.server.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static readis.server.replication.Deployment.MASTER;
import static readis.server.replication.Deployment.REPLICA;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;
import readis.persistence.CrashPointDisk.Fault;
import readis.persistence.LosingDisk;
import readis.persistence.UnrecoverableException;
import readis.protocol.Reply;
import readis.protocol.ReplyText;
import readis.protocol.Request;
import readis.protocol.command.Command;
import readis.server.SteppedServer;
import readis.server.client.TestClient;
import readis.server.process.Log;

/// How a replica applies its master's stream.
class StreamProperties {

    enum Event {
        WRITE, TRANSACTION, SELECT, BLOCKED_POP, SCRIPT_ON_MASTER, SCRIPT_ON_REPLICA, STEP, CATCH_UP,
        LINK_BREAKS, REPLICA_RESTARTS, MASTER_SHUTS_DOWN, FULL_SYNC, FULL_SYNC_WITH_FAILED_SAVE, PSYNC_REFUSED, ROLES_SWAP
    }

    enum Sync {
        FILE, DISKLESS, SWAPDB;

        Deployment deploy() {
            return new Deployment("repl-diskless-sync " + (this == FILE ? "no" : "yes"),
                    "repl-diskless-load " + (this == SWAPDB ? "swapdb" : "disabled"));
        }
    }

    @Property(tries = 30)
    @Law("SRV-60")
    void aReplicaPassesThroughItsMastersStatesInOrder(@ForAll Sync sync, @ForAll("events") List<Event> events,
            @ForAll @IntRange(max = 4) int failingCall) {
        Scenario scenario = new Scenario(sync.deploy(), new Fault(failingCall, 1));
        events.forEach(scenario::run);
        scenario.run(Event.CATCH_UP);
    }

    /// Disruptions are rarer than the other events, because a resync can hide an earlier error.
    @Provide
    Arbitrary<List<Event>> events() {
        return Arbitraries.frequency(Stream.of(Event.values())
                .map(event -> Tuple.of(event.compareTo(Event.LINK_BREAKS) < 0 ? 2 : 1, event)).toList()).list().ofSize(25);
    }

    /// The model is the list of the states that the replica may still pass through. The first is the one that it has.
    private static final class Scenario {

        private final Deployment servers;
        private final Fault fault;
        private final List<Map<String, String>> states = new ArrayList<>(List.of(Map.of()));
        private TestClient client;
        /// How many of the states lack the client's last write.
        private int statesWithoutWrite;

        Scenario(Deployment servers, Fault fault) {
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
                case BLOCKED_POP -> popWhenServed();
                case SCRIPT_ON_MASTER -> write(SteppedServer.SLOW_WRITES);
                case SCRIPT_ON_REPLICA -> {
                    write("APPEND a r");
                    servers.master.round();
                    servers.replica.connect().send(SteppedServer.SLOW_SCRIPT);
                    assertThat(servers.replica.data()).as("the data when the script ends").isEqualTo(states.getFirst());
                }
                case STEP -> IntStream.range(0, 12).forEach(_ -> step());
                case CATCH_UP -> catchUp();
                case LINK_BREAKS -> servers.toReplica.resetAfter(30);
                case REPLICA_RESTARTS -> {
                    stepUntil("the replica is not loading", () -> !servers.replica.files.loader().isLoading());
                    servers.restartReplica();
                }
                case MASTER_SHUTS_DOWN -> shutDownMaster();
                case FULL_SYNC, FULL_SYNC_WITH_FAILED_SAVE, PSYNC_REFUSED -> {
                    servers.master.run("ACL SETUSER default " + (event == Event.PSYNC_REFUSED ? "-psync" : "+psync"));
                    servers.master.disk.inject(event == Event.FULL_SYNC_WITH_FAILED_SAVE ? fault : Fault.NONE);
                    servers.divergeReplica();
                    beginHistory();
                }
                case ROLES_SWAP -> {
                    servers.master.disk.heal();
                    servers.toReplica.heal();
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

        private void popWhenServed() {
            int database = client.session().database();
            client.send("BLPOP jobs 0");
            servers.master.run("SELECT " + database, "MULTI", "APPEND a p", "RPUSH jobs one", "EXEC");
            assertThat(client.takeReceived()).map(ReplyText::of).containsExactly("[jobs one]");
            states.add(new TreeMap<>(servers.master.data()));
            states.getLast().put(database + ":jobs", "list");
            write();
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
            assertThat(servers.master.data()).as("the master's data after its restart").isEqualTo(states.getLast());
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
            Map<String, String> data = servers.replica.data();
            assertThat(states).contains(data);
            int passed = states.lastIndexOf(data);
            states.subList(0, passed).clear();
            statesWithoutWrite = Math.max(0, statesWithoutWrite - passed);
            assertThat(servers.replica.statistics.unexpectedErrors).isZero();
        }
    }

    /// The write arrives during a slow script. SHUTDOWN NOSAVE ends the script, and nothing reaches the AOF after that.
    @Property
    @Law("SRV-62")
    void aReplicaConfirmsAWriteOnlyIfItsAofHasIt(@ForAll boolean shutsDown) {
        Deployment servers = new Deployment("appendonly yes", "appendfsync always");
        TestClient client = servers.master.connect();
        TestClient operator = servers.replica.connect();
        servers.replica.add(Command.named("meanwhile").runs((_, _) ->
                operator.send(shutsDown ? "SHUTDOWN NOSAVE" : "PING")));
        client.send("SET k v");
        client.send("WAITAOF 0 1 2000");
        servers.master.round();

        servers.replica.connect().send(SteppedServer.SLOW_SCRIPT.replace("EVAL ", "EVAL redis.call('MEANWHILE');"));
        servers.replica.runFor(1100); // a server that exits also serves its sockets for up to a second
        servers.master.runFor(2100);

        assertThat(servers.replica.shutdown.isStopping()).isEqualTo(shutsDown);
        boolean isLogged = SteppedServer.on(servers.replica.machine.kill(), "appendonly yes").data().containsKey("0:k");
        assertThat(client.takeReceived()).map(ReplyText::of).containsExactly(isLogged ? "[1 1]" : "[1 0]");
    }

    enum Interruption { MASTER_KILLS, REPLICA_KILLS, RESTART }

    /// The master sends no new SELECT after a partial resync.
    @Property
    @Law("SRV-60")
    void theSelectedDatabaseSurvivesAPartialResync(@ForAll Interruption interruption) {
        Deployment servers = new Deployment();
        servers.master.run("SELECT 5", "INCR k");
        servers.settle();

        switch (interruption) {
            case MASTER_KILLS -> assertThat(servers.master.run("CLIENT KILL TYPE replica")).isEqualTo("1");
            case REPLICA_KILLS -> assertThat(servers.replica.run("CLIENT KILL TYPE master")).isEqualTo("1");
            case RESTART -> servers.restartReplica();
        }
        servers.master.run("SELECT 5", "INCR k");
        servers.settle();

        assertThat(servers.master.info("sync_partial_ok")).isEqualTo("1");
        assertThat(servers.replica.data()).isEqualTo(Map.of("5:k", "2"));
        assertThat(servers.replica.run("CLIENT LIST TYPE master")).hasLineCount(1)
                .contains("addr=" + MASTER + ":6379 laddr=" + REPLICA, "db=5");
    }

    /// A replica forwards the stream unchanged, so its snapshot must name the database.
    @Property
    @Law("SRV-60")
    void aReplicaOfAReplicaStartsInTheSelectedDatabase(@ForAll Sync sync) {
        Deployment servers = sync.deploy();
        servers.master.run("SELECT 5", "INCR k");
        SteppedServer third = servers.start("192.0.2.3", new LosingDisk(), REPLICA + " 6379");
        servers.settle();
        servers.master.run("SELECT 5", "INCR k");
        servers.settle();
        assertThat(third.data()).isEqualTo(Map.of("5:k", "2"));
    }

    @Example
    void aReplicaKeepsExpiredKeysForItsMastersCommands() {
        Deployment servers = new Deployment();
        servers.replica.advance(20_000);
        servers.master.run("SET k 1 EX 10", "INCR k");
        servers.step();
        assertThat(servers.replica.data()).isEqualTo(Map.of("0:k", "2"));
    }

    @Property
    @Law("SRV-61")
    void aPauseDelaysTheStream(@ForAll boolean pausesAll, @ForAll boolean isPublish) {
        Deployment servers = new Deployment();
        TestClient subscriber = servers.replica.connect();
        subscriber.send("SUBSCRIBE c");
        subscriber.takeReceived();
        servers.replica.run("CLIENT PAUSE 250 " + (pausesAll ? "ALL" : "WRITE"));
        servers.master.run(isPublish ? "PUBLISH c m" : "INCR k", "MULTI", "INCR a", "INCR b", "EXEC");

        servers.step();
        servers.step();
        assertThat(servers.replica.data()).isEmpty();
        assertThat(subscriber.takeReceived()).isEmpty();
        assertThat(servers.replica.clients.all()).anyMatch(client -> client.state().isPostponed());
        servers.step();
        servers.step();
        assertThat(servers.replica.data()).isEqualTo(servers.master.data());
        assertThat(subscriber.takeReceived()).hasSize(isPublish ? 1 : 0);
        assertThat(servers.replica.clients.all()).noneMatch(client -> client.state().isPostponed());
    }

    @Property
    void aWritePauseLetsTheMastersPingsPass(@ForAll boolean pausesAll) {
        Deployment servers = new Deployment("repl-ping-replica-period 1");
        servers.replica.run("CLIENT PAUSE 60000 " + (pausesAll ? "ALL" : "WRITE"));
        servers.step();
        long offset = servers.replica.replication.offset();
        servers.settle();
        assertThat(servers.replica.replication.offset() == offset).isEqualTo(pausesAll);
    }

    @Property
    @Law("SRV-61")
    void aReplicaThatCannotPersistAWriteExits(@ForAll boolean ignoresErrors) {
        Deployment servers = new Deployment("appendonly yes", "repl-ping-replica-period 1",
                "replica-ignore-disk-write-errors " + (ignoresErrors ? "yes" : "no"));
        servers.replica.fillDisk();
        servers.master.run("INCR k");
        servers.settle();

        servers.master.run("INCR k", "INCR k");
        List<String> log = new ArrayList<>();
        Throwable exit = catchThrowable(() -> Log.capture((text, _) -> log.add(text), servers::step));

        assertThat(exit instanceof UnrecoverableException).isEqualTo(!ignoresErrors);
        assertThat(servers.replica.data()).containsEntry("0:k", ignoresErrors ? "3" : "1");
        assertThat(log).filteredOn(line -> line.contains("unable to write")).hasSize(1);
    }

    @Property
    void aCommandThatFailsIsFatalOnlyOnAReadOnlyReplica(@ForAll boolean isReadOnly, @ForAll boolean isKnown) {
        Deployment servers = new Deployment("replica-read-only " + (isReadOnly ? "yes" : "no"));
        servers.replica.set("propagation-error-behavior", "panic-on-replicas");
        servers.master.replication.replicateAlone(Request.of(isKnown ? "INCR" : "NOSUCH"));
        assertThat(catchThrowable(servers::step) instanceof UnrecoverableException).isEqualTo(isReadOnly);
        assertThat(servers.replica.statistics.lastUnexpectedError).contains(isKnown ? "incr" : "nosuch");
    }

    @Property
    @Law("SRV-61")
    void aFailedSyncLeavesTheAofOfTheOldData(@ForAll boolean fails) {
        Deployment servers = new Deployment("appendonly yes");
        SteppedServer joining = servers.start("192.0.2.3", new LosingDisk(), "no one");
        joining.run("SET old 1");
        servers.master.run("SET new 1");
        if (fails) {
            servers.network.onSend(segment -> corrupt(segment.bytes(), segment.text().indexOf("redis-bits")));
        }

        joining.run("REPLICAOF " + MASTER + " 6379");
        servers.settle();

        assertThat(joining.data()).isEqualTo(fails ? Map.of() : Map.of("0:new", "1"));
        assertThat(SteppedServer.on(joining.machine.kill(), "appendonly yes").data())
                .containsOnlyKeys(fails ? "0:old" : "0:new");

        servers.network.onSend(_ -> { });
        servers.settle();
        assertThat(joining.data()).as("the data after a retry").containsOnlyKeys("0:new");
    }

    private static void corrupt(ByteBuffer bytes, int index) {
        if (index >= 0) {
            bytes.array()[bytes.arrayOffset() + index]++;
        }
    }

    /// Each key takes a second to load, and the master drops a replica after three seconds of silence.
    @Property
    @Law("SRV-60")
    void theStreamWaitsForASlowLoad(@ForAll Sync sync) {
        Deployment servers = sync.deploy();
        servers.master.configure("repl-timeout 3", "repl-ping-replica-period 1");
        servers.master.run("MSET a 1 b 1 c 1 d 1 e 1 f 1");
        SteppedServer joining = servers.start("192.0.2.3", new LosingDisk(), MASTER + " 6379");
        joining.set("key-load-delay", "1000000");
        servers.settle();
        assertThat(joining.files.loader().isLoading()).isTrue();

        servers.master.run("INCR a", "INCR f");
        IntStream.range(0, 2).forEach(_ -> servers.settle());

        assertThat(joining.data()).isEqualTo(servers.master.data());
        assertThat(servers.master.info("sync_full")).isEqualTo("2");
        assertThat(servers.master.info("sync_partial_ok")).isEqualTo("0");
    }

    @Example
    void aLinkThatBreaksInASnapshotLeavesTheOldDataAndNoFile() {
        Deployment servers = new Deployment();
        servers.replica.run("REPLICAOF NO ONE", "SET old 1");
        servers.toReplica.resetAfter(180);
        servers.replica.run("REPLICAOF " + MASTER + " 6379");
        IntStream.range(0, 9).forEach(_ -> servers.step());
        assertThat(servers.replica.data()).containsOnlyKeys("0:old");
        assertThat(servers.replica.disk.openFiles()).isZero();
        servers.settle();
        assertThat(servers.replica.data()).isEmpty();
    }

    @Example
    void becomingAReplicaEndsBlockingCommandsAndRetriesAnUnknownHost() {
        Deployment servers = new Deployment();
        SteppedServer joining = servers.start("192.0.2.3", new LosingDisk(), "no one");
        TestClient blocked = joining.connect();
        blocked.send("BLPOP list 0");

        joining.run("REPLICAOF master.example 6379");
        servers.settle();
        assertThat(blocked.takeReceived()).singleElement().asString().contains("UNBLOCKED");
        assertThat(joining.info("master_link_status")).isEqualTo("down");
        servers.network.name("master.example", MASTER);
        servers.settle();
        assertThat(joining.info("master_link_status")).isEqualTo("up");
        assertThat(joining.statistics.replicationBytesRead).isPositive().isEqualTo(joining.statistics.bytesRead);
        assertThat(List.of(joining.statistics.reads, joining.statistics.writes, joining.statistics.bytesWritten))
                .allMatch(count -> count > 0);
    }

    @Example
    void aFailoverHoldsWritesUntilTheRolesAreSwapped() {
        Deployment servers = new Deployment();
        servers.toReplica.cut();
        servers.master.run("INCR k", "FAILOVER");
        assertThat(servers.master.connect().send("INCR k")).isEqualTo(Reply.NONE);
        servers.toReplica.heal();
        servers.settle();
        assertThat(List.of(servers.master.info("role"), servers.replica.info("role"))).containsExactly("slave", "master");
        assertThat(servers.replica.data()).isEqualTo(Map.of("0:k", "1"));
        assertThat(servers.master.run("INCR k")).startsWith("READONLY");
    }
}
