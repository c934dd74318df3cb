package readis.replication;

import static org.assertj.core.api.Assertions.fail;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import readis.protocol.Bytes;
import readis.protocol.Request;
import readis.replication.Operation.Step;
import readis.simulation.SimulatedNetwork;
import readis.storage.Effect;

/// Plays a [Schedule] on [SimulatedServer]s. A command that the server would refuse is skipped.
final class ScheduleRun {

    static final List<String> SETTINGS =
            List.of("repl-backlog-size 5000", "repl-backlog-ttl 8", "repl-timeout 5", "repl-ping-replica-period 2");

    private static final long LONGEST_CATCH_UP = 120_000;
    private static final long LONGEST_WAIT = 5000;
    private static final long POLL_INTERVAL = 50;
    /// Larger than the backlog. Its period is odd, so that a misplaced chunk changes it.
    private static final Bytes LARGE_VALUE = Bytes.of("*1\r\n$3\r\nabc\r\n".repeat(770));

    private final Schedule schedule;
    private final Random random;
    private final SimulatedNetwork network;
    private final Map<String, SimulatedServer> servers = new LinkedHashMap<>();
    private final Map<String, SimulatedServer.Saved> files = new HashMap<>();
    private BiConsumer<SimulatedServer, SimulatedServer> settledCheck = (_, _) -> { };
    private Runnable eventCheck = () -> { };
    private String moment = "";
    private String lastPromoted = "a";
    private int written;

    ScheduleRun(Schedule schedule) {
        this.schedule = schedule;
        random = new Random(schedule.timing());
        network = new SimulatedNetwork(random);
        Schedule.SERVERS.forEach(this::start);
        servers.get("b").follow("a");
        servers.get("c").follow(schedule.masterOfC());
    }

    Collection<SimulatedServer> servers() {
        return servers.values();
    }

    /// Runs `check` after every step, packet and timer.
    void afterEachEvent(Runnable check) {
        eventCheck = check;
        network.afterEach(check);
    }

    /// Passes each replica and its master to `check`, whenever the replicas have had time to catch up.
    void whenSettled(BiConsumer<SimulatedServer, SimulatedServer> check) {
        settledCheck = check;
    }

    /// Passes each replica to `action`, with the master at the top of its chain. A cycle of replicas has none.
    void forEachReplica(BiConsumer<SimulatedServer, SimulatedServer> action) {
        for (SimulatedServer server : servers()) {
            SimulatedServer top = top(server);
            if (!server.node().isMaster() && top.node().isMaster()) {
                action.accept(server, top);
            }
        }
    }

    private SimulatedServer top(SimulatedServer server) {
        SimulatedServer top = server;
        for (int hops = 1; hops < servers.size() && !top.node().isMaster(); hops++) {
            top = servers.get(top.node().replicaRole().master().orElseThrow().host());
        }
        return top;
    }

    /// Plays the steps, and then an ending that turns a wrong offset, ID or selected database into wrong data.
    void play() {
        try {
            for (int index = 0; index < schedule.steps().size(); index++) {
                Step step = schedule.steps().get(index);
                moment = "At step " + (index + 1) + " (" + step + ")";
                take(step);
            }
            end();
        } catch (AssertionError violation) {
            throw failure(violation.getMessage(), violation);
        } catch (RuntimeException thrown) {
            throw failure("expected the servers to keep running, but one threw " + thrown, thrown);
        }
    }

    /// Takes the stack trace of `cause`, so that the report names the line that failed.
    private AssertionError failure(String message, Throwable cause) {
        AssertionError failure = new AssertionError(moment + ":\n" + message, cause);
        failure.setStackTrace(cause.getStackTrace());
        return failure;
    }

    private void end() {
        moment = "After these steps and a write";
        takeAll(Operation.WRITE, Operation.SETTLE);
        moment = "After these steps, a write, and more writes while all links reconnect";
        Schedule.SERVERS.forEach(network::cut);
        takeAll(Operation.WRITE, Operation.TRANSACTION, Operation.SETTLE);
        moment = "After these steps and more writes, when " + lastPromoted + " is made the only master and writes";
        takeAll(Operation.TAKE_OVER, Operation.WRITE, Operation.TRANSACTION, Operation.SETTLE);
    }

    private void takeAll(Operation... operations) {
        Stream.of(operations).forEach(operation -> take(operation.on(lastPromoted)));
    }

    void take(Step step) {
        String name = step.server();
        SimulatedServer server = servers.get(name);
        switch (step.operation()) {
            case WRITE -> masters().forEach(master -> master.write(List.of(effect(databaseOf(master)))));
            case WRITE_TO_DATABASE_0 -> masters().forEach(master -> master.write(List.of(effect(0))));
            case TRANSACTION -> masters().forEach(master -> master.write(List.of(effect(0), effect(databaseOf(master)))));
            case LARGE_WRITE -> masters().forEach(master -> master.write(List.of(effect(databaseOf(master), LARGE_VALUE))));
            case WAIT_100_MS -> network.pass(100);
            case WAIT_2_SECONDS -> network.pass(2000);
            case WAIT_10_SECONDS -> network.pass(10_000);
            case UNTIL_TRANSFERRING -> awaitLink(server, MasterLink.Transferring.class);
            case UNTIL_RECEIVED -> awaitLink(server, MasterLink.Received.class);
            case UNTIL_LOADING -> awaitLink(server, MasterLink.Loading.class);
            case SETTLE -> settle();
            case CUT -> network.cut(name);
            case CUT_SOON -> network.cutAfter(random.nextInt(1, 200));
            case ISOLATE -> network.isolate(name);
            case PAUSE -> server.pause(3000);
            case REQUEST_ACKS -> masters().forEach(SimulatedServer::requestAcks);
            case SHRINK_BACKLOG -> server.set("repl-backlog-size", "50");
            case EXHAUST_MEMORY -> server.handle(new ReplicationEvent.MemoryExhausted(50));
            case BACK_UP -> BackupClient.start(network, name, "rdb-only 1");
            case BACK_UP_FUNCTIONS -> BackupClient.start(network, name, "rdb-only 1 rdb-filter-only functions");
            case SLOW_DOWN -> server.slowDownSnapshots(7000);
            case POSTPONE_SNAPSHOT -> server.snapshots().inject(SimulatedSnapshots.Fault.POSTPONED);
            case REFUSE_SNAPSHOT -> server.snapshots().inject(SimulatedSnapshots.Fault.REFUSED);
            case FAIL_SNAPSHOT -> server.snapshots().inject(SimulatedSnapshots.Fault.FAILED);
            case FAIL_STORE -> server.inject(SimulatedServer.SyncFault.STORE);
            case FAIL_LOAD -> server.inject(SimulatedServer.SyncFault.LOAD);
            case RESTART_EMPTY -> restart(server, SimulatedServer.Saved.NOTHING);
            case SAVE_AND_RESTART -> restart(server, server.save());
            case SAVE -> files.put(name, server.save());
            case CRASH -> restart(server, files.getOrDefault(name, SimulatedServer.Saved.NOTHING));
            case FOLLOW_A -> follow(server, "a");
            case FOLLOW_B -> follow(server, "b");
            case FOLLOW_C -> follow(server, "c");
            case PROMOTE -> promote(server);
            case TAKE_OVER -> takeOver(server);
            case FAILOVER -> failOver(server);
        }
        eventCheck.run();
        network.pass(0);
    }

    private List<SimulatedServer> masters() {
        return servers().stream().filter(SimulatedServer::takesWrites).toList();
    }

    /// Each master prefers its own database, so that a missing SELECT shows after a change of master.
    private static int databaseOf(SimulatedServer master) {
        return 1 + Schedule.SERVERS.indexOf(master.name());
    }

    private Effect effect(int database, Bytes... values) {
        written++;
        Stream<Bytes> words = Stream.of(Bytes.of("APPEND"), Bytes.of("w" + written));
        return new Effect(database, Request.of(Stream.concat(words, Stream.of(values)).toList()));
    }

    private void start(String name) {
        SimulatedServer server = new SimulatedServer(name, network, new Random(random.nextLong()),
                "replica-announce-ip", name, "repl-diskless-sync", schedule.isDiskless() ? "yes" : "no",
                "repl-diskless-sync-delay", "1");
        for (String line : SETTINGS) {
            String[] setting = line.split(" ", 2);
            server.set(setting[0], setting[1]);
        }
        servers.put(name, server);
    }

    private void restart(SimulatedServer old, SimulatedServer.Saved file) {
        network.crash(old.name());
        start(old.name());
        files.put(old.name(), file);
        servers.get(old.name()).startFrom(file, old.node().replicaRole().master());
    }

    private static void follow(SimulatedServer server, String master) {
        if (!server.node().failover().isOn()) {
            server.follow(master);
        }
    }

    private void promote(SimulatedServer server) {
        if (!server.node().failover().isOn()) {
            server.promote();
            lastPromoted = server.name();
        }
    }

    private void takeOver(SimulatedServer server) {
        promote(server);
        masters().stream().filter(master -> !master.equals(server)).forEach(master -> follow(master, server.name()));
    }

    private static void failOver(SimulatedServer server) {
        if (server.takesWrites() && server.node().masterRole().hasReplicas()) {
            server.failOver(OptionalLong.of(2000));
        }
    }

    private void settle() {
        network.heal();
        passUntil(() -> servers().stream().allMatch(this::isSettled), LONGEST_CATCH_UP);
        forEachReplica(settledCheck);
        // A full sync repairs this. With writes of other lengths, the same bug would corrupt the data unnoticed.
        servers().stream().filter(SimulatedServer::hasRejectedStream).forEach(server -> fail(
                "expected the stream of %s to continue at the start of a command, but it was malformed", server.name()));
    }

    private boolean isSettled(SimulatedServer server) {
        if (server.node().isMaster() || server.node().failover().isOn()) {
            return server.takesWrites();
        }
        SimulatedServer top = top(server);
        return !top.node().isMaster() || server.isCaughtUpWith(top);
    }

    private void awaitLink(SimulatedServer server, Class<? extends MasterLink> state) {
        passUntil(() -> state.isInstance(server.node().replicaRole().link()), LONGEST_WAIT);
    }

    private void passUntil(BooleanSupplier condition, long limit) {
        for (long passed = 0; passed < limit && !condition.getAsBoolean(); passed += POLL_INTERVAL) {
            network.pass(POLL_INTERVAL);
        }
    }
}
