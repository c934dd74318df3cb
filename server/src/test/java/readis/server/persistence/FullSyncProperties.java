package readis.server.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;
import static readis.server.SteppedServer.RDB;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import readis.build.NeedsLua;
import readis.laws.Law;
import readis.persistence.CrashPointDisk;
import readis.persistence.LosingDisk;
import readis.persistence.Sink;
import readis.persistence.snapshot.SnapshotTarget;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.command.Command;
import readis.protocol.command.Directive;
import readis.replication.TransferSettings;
import readis.server.SteppedServer;

/// How a replica replaces its data with the master's snapshot.
class FullSyncProperties {

    enum Transfer { COMPLETE, CORRUPT, TRUNCATED, CANCELLED }

    private static final Map<String, String> OLD = Map.of("0:old", "1");
    /// A replica keeps expired keys until its master deletes them.
    private static final Map<String, String> NEW = Map.of("1:new", "1", "1:expired", "1");

    private final List<String> events = new ArrayList<>();

    private static byte[] snapshot() {
        SteppedServer master = SteppedServer.on(new LosingDisk());
        master.loadFunction("new");
        master.run("NSCREATE new DB 5");
        master.run("SELECT 1", "SET new 1", "SET expired 1 PX 1", "SAVE");
        return master.machine.contents().get(RDB).toArray();
    }

    private static SteppedServer replica(String... settings) {
        SteppedServer replica = SteppedServer.on(new LosingDisk(), settings);
        replica.loadFunction("old");
        replica.run("NSCREATE old DB 5");
        replica.run("SET old 1", "SAVE");
        replica.advance(10);
        return replica;
    }

    private ReceivedSnapshot receive(SteppedServer replica, String load, boolean isSameHistory) {
        events.clear();
        TransferSettings settings = new TransferSettings(Directive.text("load", load), Directive.yesOrNo("a", false),
                Directive.yesOrNo("b", false), Directive.yesOrNo("c", false));
        return replica.files.replicationFiles().receive(settings, isSameHistory, _ -> { }, () -> events.add("discarding"),
                failure -> {
                    failure.ifPresent(reason -> assertThat(reason).containsAnyOf(CrashPointDisk.REASON, "loading the DB"));
                    events.add(failure.isEmpty() ? "loaded" : "failed");
                });
    }

    @Property
    @Law("SRV-54")
    @NeedsLua
    void theDataIsReplacedAsAWhole(@ForAll boolean isDiskless, @ForAll Transfer transfer, @ForAll boolean isSameHistory) {
        SteppedServer replica = replica();
        byte[] file = snapshot();
        file[file.length - 1] ^= (byte) (transfer == Transfer.CORRUPT ? 1 : 0);
        ReceivedSnapshot received = receive(replica, isDiskless ? "swapdb" : "on-empty-db", isSameHistory);

        received.write(ByteBuffer.wrap(file, 0, 20));
        received.write(ByteBuffer.wrap(file, 20, file.length - 20 - (transfer == Transfer.TRUNCATED ? 10 : 0)));
        replica.round();
        assertThat(replica.run("GET old")).startsWith(isDiskless && !isSameHistory ? "LOADING" : "1");
        assertThat(replica.files.isIncomplete()).isEqualTo(isDiskless && !isSameHistory);
        assertThat(replica.files.hasWork()).isFalse();
        if (transfer == Transfer.CANCELLED) {
            received.discard();
        } else {
            received.complete();
        }
        replica.round();

        boolean isOld = transfer == Transfer.CANCELLED || isDiskless && transfer != Transfer.COMPLETE;
        boolean isNew = transfer == Transfer.COMPLETE;
        assertThat(replica.data()).isEqualTo(isNew ? NEW : isOld ? OLD : Map.of());
        assertThat(replica.run("NAMESPACES")).isEqualTo(isNew ? "[new]" : isOld ? "[old]" : "[]");
        assertThat(replica.run("FCALL old 0").equals("1")).isEqualTo(isOld);
        assertThat(replica.run("FCALL new 0").equals("1")).isEqualTo(isNew);
        assertThat(String.join(" ", events)).isEqualTo(
                isNew ? "discarding loaded" : transfer == Transfer.CANCELLED ? "" : isOld ? "failed" : "discarding failed");
        assertThat(replica.files.refusalWhileLoading()).isEmpty();
        assertThat(replica.files.loader().isLoading()).isFalse();
        assertThat(replica.machine.contents()).containsOnlyKeys(RDB);
    }

    @Example
    @Law("SRV-54")
    @NeedsLua
    void storingTheSnapshotMayFailOrCrashAnywhere() {
        byte[] file = snapshot();
        CrashPointDisk.forEveryFault(fault -> {
            SteppedServer replica = replica();
            replica.run("INCR old", "DECR old");
            Bytes old = replica.machine.contents().get(RDB);
            replica.disk.takeCrashes();
            replica.disk.inject(fault);

            ReceivedSnapshot received = receive(replica, "disabled", true);
            received.write(ByteBuffer.wrap(file));
            received.complete();
            replica.round();

            // After loading, the file is read once more for its fingerprint, which the sync does not need.
            List<String> calls = replica.disk.calls();
            boolean isLoaded = replica.disk.failedCalls().isEmpty() || fault.first() > calls.indexOf("read dump.rdb")
                    && replica.disk.failedCalls().equals(List.of("read dump.rdb"));
            assertThat(events).containsOnlyOnce(isLoaded ? "loaded" : "failed");
            assertThat(replica.data()).isIn(isLoaded ? List.of(NEW) : events.contains("discarding") ? List.of(OLD, Map.of())
                    : List.of(OLD));
            assertThat(replica.disk.takeCrashes()).allMatch(
                    crash -> List.of(old, Bytes.owning(file)).contains(crash.files().get(RDB)));
            if (isLoaded) {
                assertThat(replica.machine.crash(_ -> 0).contents()).containsEntry(RDB, Bytes.owning(file));
                assertThat(replica.info("rdb_changes_since_last_save")).isEqualTo("0");
            }
            assertThat(replica.disk.openFiles()).isZero();
            return replica.disk;
        });
    }

    /// A save or an AOF that went on would mix the two data sets.
    @Property
    @Law("SRV-54")
    @NeedsLua
    void theOldDataIsNoLongerPersisted(@ForAll boolean isDiskless) {
        SteppedServer replica = replica("appendonly yes", "rdb-key-save-delay 1000000");
        replica.run("SET other 1", "BGSAVE");
        ReceivedSnapshot received = receive(replica, isDiskless ? "swapdb" : "disabled", true);
        received.write(ByteBuffer.wrap(snapshot()));
        received.complete();
        replica.round();

        assertThat(events).endsWith("loaded");
        assertThat(List.of(replica.info("rdb_bgsave_in_progress"), replica.info("aof_enabled"))).containsOnly("0");
    }

    @Example
    @NeedsLua
    void onEmptyDbNeedsNoFileForAnEmptyReplica() {
        SteppedServer replica = SteppedServer.on(new LosingDisk());
        receive(replica, "on-empty-db", true).discard();
        ReceivedSnapshot received = receive(replica, "on-empty-db", true);
        received.write(ByteBuffer.wrap(snapshot()));
        assertThat(replica.run("GET k")).startsWith("LOADING");
        received.complete();
        replica.round();
        assertThat(replica.data()).isEqualTo(NEW);
        assertThat(replica.disk.calls()).isEmpty();
    }

    @Property
    void aMasterKeepsTheFileOfASyncOnlyIfItPersistsItsData(@ForAll boolean hasSavePoints, @ForAll boolean hasAof)
            throws IOException {
        SteppedServer master = SteppedServer.on(new LosingDisk(), hasSavePoints ? "save 60 1" : "save",
                "appendonly " + (hasAof ? "yes" : "no"));
        ReplicationFiles files = master.files.replicationFiles();
        master.run("SAVE");
        assertThat(files.readSaved().readAllBytes()).hasSize((int) files.savedSize()).isNotEmpty();

        assertThat(files.canSnapshot()).isTrue();
        assertThat(files.save(_ -> { })).isTrue();
        files.cancel(false);
        assertThat(files.canSnapshot()).isEqualTo(!hasSavePoints);
        files.cancel(true);
        assertThat(files.canSnapshot()).isTrue();
        files.deleteUnlessPersistent();
        master.round();
        assertThat(master.machine.exists(RDB)).isEqualTo(hasSavePoints || hasAof);
    }

    @Property
    @NeedsLua
    void aFilteredSnapshotHasAtMostTheFunctions(@ForAll boolean hasFunctions) {
        StringBuilder sent = new StringBuilder();
        SnapshotTarget target = mock();
        doAnswer(call -> sent.append(call.<Sink>getArgument(0).bytes().toLatin1())).when(target).write(any());
        replica().files.replicationFiles().writeEmpty(target, hasFunctions);
        verify(target).complete(any());

        LosingDisk machine = new LosingDisk();
        machine.put(RDB, Bytes.ofLatin1(sent.toString()).toArray());
        SteppedServer loaded = SteppedServer.on(machine);
        assertThat(loaded.data()).isEmpty();
        assertThat(loaded.run("FCALL old 0").equals("1")).isEqualTo(hasFunctions);
    }

    @Example
    @NeedsLua
    void aDisklessSnapshotGoesToItsTarget() {
        SnapshotTarget target = mock();
        when(target.isReady()).thenReturn(true);
        SteppedServer master = replica();
        master.files.replicationFiles().beginDirect(target);
        master.round();
        verify(target).write(any());
        verify(target).complete(any());
    }

    @Example
    void noSnapshotBeginsInsideATransactionOrInAnOldFormat() {
        SteppedServer master = SteppedServer.on(new LosingDisk(), "rdb-save-version 10");
        ReplicationFiles files = master.files.replicationFiles();
        master.add(Command.named("cansnapshot").runs((_, _) -> Reply.integer(files.canSnapshot() ? 1 : 0)));
        assertThat(master.run("MULTI", "CANSNAPSHOT", "EXEC")).isEqualTo("[0]");
        assertThat(files.snapshotObstacle()).isEmpty();
        master.run("HSETEX h EX 10 FIELDS 1 f v");
        assertThat(files.snapshotObstacle()).contains("RDB version 10 cannot keep the deadlines of fields");
    }

    /// Otherwise a replica would wait for its snapshot forever.
    @Example
    void aSaveEitherReportsItsResultOrRefusesToStart() {
        SteppedServer server = SteppedServer.on(new LosingDisk(), "rdb-save-version 10");
        List<Optional<IOException>> results = new ArrayList<>();
        assertThat(server.files.replicationFiles().save(results::add)).isTrue();
        server.runFor(500);
        server.run("HSET h f v", "HEXPIRE h 100 FIELDS 1 f");
        assertThat(server.files.replicationFiles().save(results::add)).as("RDB 10 has no field TTLs").isFalse();
        server.runFor(500);
        assertThat(results).containsExactly(Optional.empty());
    }
}
