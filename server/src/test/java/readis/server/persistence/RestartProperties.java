package readis.server.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import readis.build.NeedsLua;
import readis.laws.Law;
import readis.persistence.CrashPointDisk.Fault;
import readis.persistence.LosingDisk;
import readis.persistence.rdb.ReplicationPosition;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.server.SteppedServer;
import readis.server.client.TestClient;
import readis.server.process.Signals;
import readis.storage.Effect;

/// What a server loads when it starts, however it has stopped.
class RestartProperties {

    private long savedOffset;

    enum Event { WRITE, BLOCKED_POP, SLOW_SCRIPT, ROLE_CHANGES, TIME_PASSES, SAVE, BGSAVE, REWRITE }

    enum Stop { SHUTDOWN, SHUTDOWN_SAVE, SHUTDOWN_NOSAVE, SIGTERM, STOP_REQUEST, NOSAVE_IN_A_SCRIPT, KILL }

    /// One run of a server. The next start is interrupted by `stopWhileLoading`.
    ///
    /// @param fault applies to the SAVE and BGSAVE among the events, and to the final save
    record Run(List<Event> events, Fault fault, Stop stop, Stop stopWhileLoading) {
    }

    /// The model is the set of the states that the RDB file may hold. The AOF must hold the last state.
    @Property(tries = 60)
    @Law("SRV-52")
    @NeedsLua
    void aRestartLoadsWhatWasLastPersisted(@ForAll boolean hasAof, @ForAll boolean hasSavePoints,
            @ForAll("runs") List<Run> runs) {
        String[] settings = {"appendonly " + (hasAof ? "yes" : "no"), hasSavePoints ? "save 3600 1000" : "save"};
        SteppedServer server = SteppedServer.on(new LosingDisk(), settings);
        for (Run run : runs) {
            Set<Map<String, String>> saved = new HashSet<>(Set.of(server.data()));
            server.addStall();
            for (Event event : run.events()) {
                apply(server, event, run.fault(), saved);
            }
            Map<String, String> last = server.data();
            boolean saves = run.stop() == Stop.SHUTDOWN_SAVE
                    || hasSavePoints && List.of(Stop.SHUTDOWN, Stop.SIGTERM, Stop.STOP_REQUEST).contains(run.stop());
            LosingDisk files = stop(server, run.stop(), saves ? run.fault() : Fault.NONE);
            if (saves) {
                noteSave(saved, last, server.disk.failedCalls().isEmpty());
            }

            SteppedServer loading = new SteppedServer(files);
            loading.configure(settings);
            loading.set("key-load-delay", "1000000");
            loading.addStall();
            loading.loop().start();
            server = SteppedServer.on(stop(loading, run.stopWhileLoading(), Fault.NONE), settings);
            assertThat(server.data()).isIn(hasAof ? Set.of(last) : saved);
        }
    }

    private static void apply(SteppedServer server, Event event, Fault fault, Set<Map<String, String>> saved) {
        TestClient client = server.connect();
        switch (event) {
            case WRITE -> client.send("APPEND a w");
            case BLOCKED_POP -> {
                server.connect().send("BLPOP jobs 0");
                List.of("MULTI", "APPEND b p", "RPUSH jobs one", "EXEC").forEach(client::send);
            }
            case SLOW_SCRIPT -> client.send(SteppedServer.SLOW_WRITES);
            case ROLE_CHANGES -> client.send(server.replication.isMaster() ? "REPLICAOF 192.0.2.2 1" : "REPLICAOF NO ONE");
            case TIME_PASSES -> server.runFor(1100);
            case REWRITE -> client.send("BGREWRITEAOF");
            case SAVE, BGSAVE -> {
                server.round();
                server.disk.inject(fault);
                noteSave(saved, server.data(), client.send(event.name()).equals(Reply.OK));
                server.runFor(fault.count() > 0 ? 100 : 0);
                server.disk.heal();
            }
        }
    }

    /// A save that has failed, or that is still running, may have replaced the file all the same.
    private static void noteSave(Set<Map<String, String>> saved, Map<String, String> state, boolean isConfirmed) {
        if (isConfirmed) {
            saved.clear();
        }
        saved.add(state);
    }

    /// Returns the files. A power loss follows an orderly stop, unless the disk has failed.
    private static LosingDisk stop(SteppedServer server, Stop stop, Fault fault) {
        // Only an orderly stop on a healthy disk has to persist writes whose replies have not been sent yet.
        if (stop == Stop.KILL || stop == Stop.NOSAVE_IN_A_SCRIPT || fault.count() > 0) {
            server.round();
        }
        server.disk.inject(fault);
        server.disk.failedCalls().clear();
        switch (stop) {
            case SHUTDOWN, SHUTDOWN_SAVE, SHUTDOWN_NOSAVE -> server.connect().send(stop.name().replace('_', ' '));
            case SIGTERM -> server.shutdown.on(Signals.Kind.TERM);
            case STOP_REQUEST -> server.shutdown.requestStop();
            case NOSAVE_IN_A_SCRIPT -> {
                TestClient blocked = server.connect();
                TestClient client = server.connect();
                server.dial().send("SHUTDOWN NOSAVE");
                blocked.send("BLPOP jobs 0");
                List.of("MULTI", "RPUSH jobs one", SteppedServer.SLOW_WRITES, "FLUSHALL").forEach(client::send);
                assertThat(client.send("EXEC")).as("the reply for lost writes").isNotInstanceOf(Reply.Array.class);
                server.round();
                server.shutdown.on(Signals.Kind.TERM); // sent during the script, and handled after the round
                assertThat(blocked.takeReceived()).isEmpty();
            }
            case KILL -> {
                return server.machine.kill();
            }
        }
        assertThat(server.shutdown.isEnding()).as("whether it exits (SRV-55)")
                .isEqualTo(server.disk.failedCalls().isEmpty());
        if (server.shutdown.isEnding()) {
            assertThatNoException().isThrownBy(server.loop()::end);
            server.background.runAll();
            assertThat(server.disk.openFiles()).isZero();
        }
        return server.disk.failedCalls().isEmpty() ? server.machine.crash(_ -> 0) : server.machine.kill();
    }

    @Provide
    Arbitrary<List<Run>> runs() {
        Arbitrary<Fault> faults = Arbitraries.integers().between(-5, 4)
                .map(call -> call < 0 ? Fault.NONE : new Fault(call, 1));
        return Combinators.combine(Arbitraries.of(Event.class).list().ofSize(6), faults, Arbitraries.of(Stop.class),
                Arbitraries.of(Stop.class)).as(Run::new).list().ofMinSize(1).ofMaxSize(3);
    }

    /// The RDB file has `old` and `expired`; the AOF has `new` as well. Both have a function and a module's state.
    /// As with Redis's files, nothing records their order, so either setting starts.
    private LosingDisk bothFiles() {
        SteppedServer server = SteppedServer.on(new LosingDisk(), "appendonly yes");
        server.loadFunction("f");
        server.run("NSCREATE state DB 5", "SET expired 1 PX 5000");
        startStream(server);
        server.run("SET old 1", "SAVE");
        savedOffset = server.replication.offset();
        server.run("BGREWRITEAOF", "SET new 1");
        server.runFor(300);
        server.machine.delete(LosingDisk.root().resolve("appendonlydir/appendonly.aof.manifest.dump.rdb.order"));
        return server.machine.kill();
    }

    /// A server has a replication position once it has had a replica.
    private static void startStream(SteppedServer server) {
        server.run("PSYNC ? -1");
        server.runFor(300);
    }

    @Property
    @Law("SRV-52")
    @NeedsLua
    void aStartLoadsTheAofIfItIsOnAndOtherwiseTheRdb(@ForAll boolean hasAof, @ForAll boolean isReplica) {
        SteppedServer server = new SteppedServer(bothFiles());
        server.set("appendonly", hasAof ? "yes" : "no");
        List<Map<String, String>> whenLoaded = new ArrayList<>();

        server.files.start(isReplica, () -> whenLoaded.add(server.data()));
        assertThat(server.connect().ask("GET old")).startsWith("LOADING");
        assertThat(List.of(server.files.hasWork(), server.files.isIncomplete())).containsOnly(true);
        server.time.advance(Duration.ofSeconds(6));
        server.files.loader().goOn();

        assertThat(whenLoaded).hasSize(1);
        assertThat(String.join(" ", whenLoaded.getFirst().keySet()))
                .isEqualTo(hasAof ? "0:expired 0:new 0:old" : isReplica ? "0:expired 0:old" : "0:old");
        assertThat(server.run("FCALL f 0")).isEqualTo("1");
        assertThat(server.run("NAMESPACES")).isEqualTo("[state]");
        assertThat(List.of(server.files.hasWork(), server.files.isIncomplete())).containsOnly(false);
        assertThat(server.info("rdb_changes_since_last_save")).isEqualTo("0");
        boolean skipsExpired = !hasAof && !isReplica;
        assertThat(server.info("rdb_last_load_keys_expired")).isEqualTo(skipsExpired ? "1" : "0");
        assertThat(server.info("rdb_last_load_keys_loaded")).isEqualTo(skipsExpired ? "1" : "2");
        assertThat(server.files.loader().position().map(ReplicationPosition::offset))
                .isEqualTo(hasAof ? Optional.empty() : Optional.of(savedOffset));
        assertThat(server.files.loader().takeExpired())
                .isEqualTo(skipsExpired ? List.of(new Effect(0, Request.of("DEL", "expired"))) : List.of());
        assertThat(server.files.loader().takeExpired()).isEmpty();
    }

    @Property
    @Law("SRV-52")
    @NeedsLua
    void onlyAServerThatStartsAsAReplicaLoadsExpiredKeys(@ForAll boolean isReplica) {
        SteppedServer server = new SteppedServer(bothFiles());
        server.advance(6000);
        server.set("replicaof", isReplica ? "192.0.2.1 6379" : "no one");
        server.start();
        assertThat(server.data().containsKey("0:expired")).isEqualTo(isReplica);
    }

    @Property
    void aPositionMustNameADatabaseOfThisServer(@ForAll @IntRange(min = 15, max = 16) int database) {
        SteppedServer server = SteppedServer.on(new LosingDisk(), "databases 17");
        startStream(server);
        server.run("SELECT " + database, "SET k 1", "DEL k", "SAVE");
        assertThat(SteppedServer.on(server.machine).files.loader().position().isPresent()).isEqualTo(database < 16);
    }

    /// Each key takes a second to load.
    @Example
    @Law("SRV-52")
    void aPartlyLoadedDataSetIsNeverSaved() {
        SteppedServer original = SteppedServer.on(new LosingDisk());
        original.run("MSET a 1 b 2 c 3", "SAVE");
        Map<Path, Bytes> before = original.machine.contents();
        SteppedServer server = new SteppedServer(original.machine);
        server.configure("key-load-delay 1000000", "save 1 0");
        server.files.start(false, () -> { });
        server.round();

        server.runFor(1900);
        server.tick();
        server.advance(100);
        server.tick();
        server.files.onFlushAll();

        assertThat(server.data()).hasSize(2);
        assertThat(server.files.savesAtShutdown()).isFalse();
        assertThat(server.files.replicationFiles().canSnapshot()).isFalse();
        assertThat(server.files.refusalWhileLoading()).isPresent();
        assertThat(server.info("rdb_saves")).isEqualTo("0");
        assertThat(server.machine.contents()).isEqualTo(before);
        server.runFor(2000);
        assertThat(server.data()).hasSize(3);
    }

    @Property
    void flushallSavesOnlyWithSavePoints(@ForAll boolean hasSavePoints) {
        SteppedServer server = SteppedServer.on(new LosingDisk(), hasSavePoints ? "save 60 1" : "save");
        server.run("SET a 1", "SAVE", "FLUSHALL");
        assertThat(SteppedServer.on(server.machine).data()).hasSize(hasSavePoints ? 0 : 1);
        assertThat(SteppedServer.on(server.machine, "dbfilename").data()).isEmpty();
    }
}
