package readis.server.shutdown;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import readis.laws.Law;
import readis.persistence.LosingDisk;
import readis.persistence.Notices;
import readis.protocol.Reply;
import readis.protocol.command.Directive;
import readis.replication.Replication;
import readis.replication.ReplicationEvent;
import readis.server.client.TestClient;
import readis.server.persistence.PersistentServer;
import readis.server.process.Log;
import readis.server.process.Signals;

/// When SHUTDOWN and signals save, wait for replicas, or are refused (Redis: `prepareForShutdown`, `finishShutdown`).
class ShutdownProperties {

    private static final String FAILED = "ERR Errors trying to SHUTDOWN. Check logs.";

    /// A server with one unsaved key, whose replication actions go nowhere.
    private static final class Fixture {

        final PersistentServer server;
        final Replication replication;
        final Shutdown shutdown;
        Optional<Reply.Error> busy = Optional.empty();

        Fixture(String... settings) {
            server = PersistentServer.on(new LosingDisk(), settings);
            Replication.Port port = mock();
            when(port.hostOf(anyLong())).thenReturn("192.0.2.2");
            replication = new Replication(server.clock, server.clock::millis, () -> 6379, server.random, Notices.NONE, port,
                    server.keyspace, server.files.replicationFiles().aof());
            shutdown = new Shutdown(server.files, replication, server.pause, server.clock, server.keyspace.blockedClients(),
                    server.unblocker, () -> busy);
            server.add(shutdown, replication);
            server.configure("repl-diskless-sync-delay 0", "repl-ping-replica-period 3600");
            replication.begin(Optional.empty(), List.of());
            server.run("SET k 1");
        }

        /// A replica that has been sent its snapshot and has acknowledged nothing.
        TestClient laggingReplica() {
            TestClient replica = server.connect();
            List.of("REPLCONF capa eof", "PSYNC ? -1").forEach(replica::send);
            replication.handle(new ReplicationEvent.SnapshotBegan());
            replication.handle(new ReplicationEvent.SnapshotCompleted(0));
            return replica;
        }

        boolean hasSaved() {
            return server.machine.crash(_ -> 0).exists(PersistentServer.RDB);
        }
    }

    @Property
    @Law("SRV-55")
    void theServerExitsOnlyAfterASaveOrByForce(@ForAll("options") String options, @ForAll boolean hasSavePoints,
            @ForAll boolean isDiskFull) {
        Fixture fixture = new Fixture(hasSavePoints ? "save 60 1" : "save");
        if (isDiskFull) {
            fixture.server.fillDisk();
        }

        Reply reply = fixture.server.connect().send(("SHUTDOWN " + options).strip());

        List<String> words = List.of(options.split(" "));
        boolean saves = words.contains("save") || hasSavePoints && !words.contains("nosave");
        String error = words.containsAll(List.of("save", "nosave")) || words.contains("abort") && words.size() > 1
                || words.contains("x") ? "ERR syntax error"
                : words.contains("abort") ? "ERR No shutdown in progress."
                : saves && isDiskFull && !words.contains("force") ? FAILED : "";
        assertThat(reply).isEqualTo(error.isEmpty() ? Reply.NONE : Reply.error(error));
        assertThat(fixture.shutdown.isStopping()).isEqualTo(error.isEmpty());
        assertThat(fixture.shutdown.isEnding()).isEqualTo(error.isEmpty());
        assertThat(fixture.hasSaved()).isEqualTo(error.isEmpty() && saves && !isDiskFull);
    }

    @Provide
    Arbitrary<String> options() {
        return Arbitraries.of("", "save", "nosave", "force", "save force", "nosave now", "save nosave", "abort", "abort now",
                "x");
    }

    @Example
    void aStopRequestEndsTheServerEvenIfItCannotSave() {
        Fixture fixture = new Fixture("save 60 1");
        fixture.server.fillDisk();

        fixture.shutdown.requestStop();

        assertThat(fixture.shutdown.isEnding()).isTrue();
    }

    @Example
    void anAbortDoesNotAnswerTheClientsOfAnEarlierShutdown() {
        Fixture fixture = new Fixture("save");
        fixture.laggingReplica();
        TestClient first = fixture.server.connect();
        first.send("SHUTDOWN");
        fixture.server.run("SHUTDOWN ABORT");
        assertThat(first.takeReceived()).containsExactly(Reply.error(FAILED));
        first.send("BLPOP queue 0");

        fixture.server.connect().send("SHUTDOWN");
        assertThat(fixture.server.run("SHUTDOWN ABORT")).isEqualTo("OK");

        assertThat(first.takeReceived()).isEmpty();
    }

    enum End { REPLICAS_CATCH_UP, TIMEOUT, ABORT, SIGINT, SIGTERM, SAVE_FAILS }

    @Property
    @Law("SRV-55")
    void writesPauseWhileReplicasCatchUp(@ForAll End end) {
        Fixture fixture = new Fixture("save");
        PersistentServer server = fixture.server;
        TestClient replica = fixture.laggingReplica();
        long offset = fixture.replication.offset();
        TestClient admin = server.connect();
        TestClient writer = server.connect();

        assertThat(List.of(admin.send("SHUTDOWN SAVE"), server.connect().send("SHUTDOWN NOW"), writer.send("INCR k")))
                .containsOnly(Reply.NONE);
        assertThat(fixture.replication.offset()).as("the offset after GETACK").isGreaterThan(offset);
        server.runFor(9900);
        assertThat(server.info("shutdown_in_milliseconds")).isEqualTo("100");
        assertThat(fixture.shutdown.isStopping()).isFalse();
        switch (end) {
            case REPLICAS_CATCH_UP -> replica.send("REPLCONF ACK " + fixture.replication.offset());
            case TIMEOUT -> server.advance(100);
            case ABORT -> assertThat(server.run("SHUTDOWN ABORT")).isEqualTo("OK");
            case SIGINT -> fixture.shutdown.on(Signals.Kind.INT);
            case SIGTERM -> fixture.shutdown.on(Signals.Kind.TERM);
            case SAVE_FAILS -> {
                server.fillDisk();
                replica.close();
            }
        }
        server.tick();
        server.round();

        boolean continues = end == End.ABORT || end == End.SAVE_FAILS;
        boolean exits = !continues && end != End.SIGTERM;
        assertThat(List.of(fixture.shutdown.isStopping(), fixture.hasSaved())).containsOnly(exits);
        assertThat(admin.takeReceived()).isEqualTo(continues ? List.of(Reply.error(FAILED)) : List.of());
        assertThat(server.data()).containsEntry("0:k", continues ? "2" : "1");
    }

    @Property
    void nowOrAZeroTimeoutSkipsTheWait(@ForAll boolean isNow, @ForAll @IntRange(max = 1) int timeout) {
        Fixture fixture = new Fixture();
        fixture.laggingReplica();
        fixture.server.set("shutdown-timeout", String.valueOf(timeout));
        fixture.server.connect().send(isNow ? "SHUTDOWN NOW" : "SHUTDOWN");
        assertThat(fixture.shutdown.isStopping()).isEqualTo(isNow || timeout == 0);
    }

    @Property
    void eachSignalHasItsOwnOptions(@ForAll Signals.Kind signal) {
        Fixture fixture = new Fixture();
        fixture.server.configure("shutdown-on-sigint NOW nosave", "shutdown-on-sigterm default");
        assertThat(fixture.shutdown.directives()).map(Directive::text).containsExactly("nosave now", "default", "10");
        assertThatThrownBy(() -> fixture.server.set("shutdown-on-sigint", "save nosave")).hasMessageContaining("NOSAVE");
        assertThatThrownBy(() -> fixture.server.set("shutdown-on-sigint", "x")).hasMessageContaining("must be one of");
        fixture.shutdown.on(signal);
        assertThat(fixture.shutdown.isStopping()).isTrue();
        assertThat(fixture.hasSaved()).isEqualTo(signal == Signals.Kind.TERM);
    }

    @Property
    @Law("SRV-55")
    void anAofWithoutItsFirstBaseNeedsForce(@ForAll boolean isForced) {
        Fixture fixture = new Fixture("save");
        fixture.server.set("appendonly", "yes");
        List<String> log = new ArrayList<>();
        Log.capture((text, _) -> log.add(text), () -> fixture.server.run(isForced ? "SHUTDOWN FORCE" : "SHUTDOWN"));
        assertThat(log).contains(isForced ? "{}. Exit anyway." : "{}, can't exit.");
        assertThat(fixture.shutdown.isStopping()).isEqualTo(isForced);
    }

    /// The script's writes are incomplete, so they must not be saved.
    @Property
    void duringAScriptOnlyNosaveWorks(@ForAll boolean isNosave) {
        Fixture fixture = new Fixture();
        fixture.busy = Optional.of(Reply.error("BUSY"));
        assertThat(fixture.server.connect().send(isNosave ? "SHUTDOWN NOSAVE" : "SHUTDOWN"))
                .isEqualTo(isNosave ? Reply.NONE : Reply.error("BUSY"));
        assertThat(fixture.hasSaved()).isFalse();
    }

    @Example
    @Law("SRV-55")
    void theFinalSaveReplacesABackgroundSave() {
        Fixture fixture = new Fixture();
        List.of("BGSAVE", "SET k 2", "SHUTDOWN").forEach(fixture.server.connect()::send);
        fixture.server.runFor(300);
        assertThat(PersistentServer.on(fixture.server.machine).data()).containsEntry("0:k", "2");
    }

    @Example
    @Law("SRV-52")
    void shutdownSaveDuringLoadingKeepsTheFile() {
        Fixture fixture = new Fixture();
        fixture.server.run("SAVE", "DEL k");
        fixture.server.files.start(false, () -> { });
        fixture.server.connect().send("SHUTDOWN SAVE");
        assertThat(fixture.shutdown.isStopping()).isTrue();
        assertThat(PersistentServer.on(fixture.server.machine).data()).containsKey("0:k");
    }
}
