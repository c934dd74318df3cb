package readis.persistence.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import readis.laws.Law;
import readis.persistence.Archive;
import readis.persistence.CrashPointDisk;
import readis.persistence.CrashPointDisk.Crash;
import readis.persistence.LosingDisk;
import readis.protocol.Bytes;
import readis.protocol.Reply;

/// Every crash point and every failing call of a save.
class SaveCrashProperties {

    enum Save { SAVE, BGSAVE, BGSAVE_ON_A_SLOW_DISK, CANCELLED_BGSAVE }

    private static final Path FILE = LosingDisk.root().resolve("dump.rdb");
    private static final int NO_CALL = 100;

    /// A server whose `dump.rdb` has key `a`, and whose memory has `b` as well.
    private static SaveHouse server(CrashPointDisk disk, CrashPointDisk.Fault fault) {
        SaveHouse server = new SaveHouse(disk);
        server.ask("SET a 1");
        server.ask("SAVE");
        server.ask("SET b 2");
        disk.takeCrashes();
        disk.inject(fault);
        return server;
    }

    /// Returns whether the server reports success.
    private static boolean run(Save save, SaveHouse server) {
        if (save == Save.SAVE) {
            Reply reply = server.ask("SAVE");
            assertThat(reply).isIn(Reply.OK, Reply.error("ERR"));
            return reply.equals(Reply.OK);
        }
        server.ask("BGSAVE");
        server.ask("SET c 3");
        if (save != Save.BGSAVE) {
            server.snapshots().slice();
        }
        if (save == Save.CANCELLED_BGSAVE) {
            server.saves().cancel();
        }
        server.finish();
        return save != Save.CANCELLED_BGSAVE && server.figure("rdb_last_bgsave_status").equals("ok");
    }

    private static String result(boolean succeeded) {
        return succeeded ? "success" : "failure";
    }

    private static String keysAfter(Crash crash) {
        assertThat(crash.files().keySet()).as("the files after %s", crash).contains(FILE);
        return String.join(" ", Archive.load(crash.files().get(FILE), List.of()).contents().keySet());
    }

    @Property
    @Law("PER-43")
    void aCrashLeavesTheOldOrTheNewSnapshot(@ForAll Save save) {
        CrashPointDisk.forEveryFault(fault -> {
            CrashPointDisk disk = new CrashPointDisk(new LosingDisk());
            SaveHouse server = server(disk, fault);

            boolean succeeded = run(save, server);

            assertThat(result(succeeded)).as("the reported result, with the failed calls %s", disk.failedCalls())
                    .isEqualTo(result(save != Save.CANCELLED_BGSAVE && disk.failedCalls().isEmpty()));
            assertThat(server.saves().changes()).as("rdb_changes_since_last_save")
                    .isEqualTo((succeeded ? 0 : 1) + (save == Save.SAVE ? 0 : 1));
            disk.takeCrashes().forEach(crash -> assertThat(keysAfter(crash)).as("%s", crash).isIn("0:a", "0:a 0:b"));
            List<String> allowed = succeeded ? List.of("0:a 0:b")
                    : disk.calls().contains("fsync-directory data") ? List.of("0:a", "0:a 0:b") : List.of("0:a");
            disk.crashesNow().forEach(crash -> assertThat(keysAfter(crash))
                    .as("the keys after SET a 1, SAVE, SET b 2, %s and %s", save, crash).isIn(allowed));
            return disk;
        });
    }

    @Property
    @Law("PER-30")
    void noTemporaryFileRemains(@ForAll Save save) {
        CrashPointDisk.forEveryFault(fault -> {
            LosingDisk machine = new LosingDisk();
            CrashPointDisk disk = new CrashPointDisk(machine);
            run(save, server(disk, fault));
            assertThat(disk.openFiles()).isZero();
            if (disk.failedCalls().stream().noneMatch(call -> call.startsWith("delete"))) {
                assertThat(machine.contents()).containsOnlyKeys(FILE);
            }
            return disk;
        });
    }

    /// A file of many chunks is synced every 4 MB, and a failure of a chunk or of an fsync fails the save.
    @Property
    @Law("PER-43")
    void aLargeSnapshotIsWrittenInChunks(@ForAll boolean isBackground, @ForAll("failingCalls") int failingCall) {
        boolean fails = failingCall < NO_CALL;
        LosingDisk machine = new LosingDisk();
        CrashPointDisk disk = new CrashPointDisk(machine);
        SaveHouse server = new SaveHouse(disk);
        server.ask("SETRANGE a 4500000 x");
        disk.inject(new CrashPointDisk.Fault(failingCall, 1));

        assertThat(result(run(isBackground ? Save.BGSAVE : Save.SAVE, server)))
                .as("the result of saving 4.5 MB, with the failed calls %s", disk.failedCalls()).isEqualTo(result(!fails));

        assertThat(machine.contents().keySet()).as("the files").isEqualTo(fails ? Set.of() : Set.of(FILE));
        if (!fails) {
            Bytes durable = machine.crash(_ -> 0).contents().getOrDefault(FILE, Bytes.EMPTY);
            assertThat(durable.length()).as("the size of dump.rdb after a power loss")
                    .isEqualTo(machine.contents().get(FILE).length());
            assertThat(Archive.load(durable, List.of()).ask("STRLEN a")).isEqualTo(Reply.integer(4_500_001));
            assertThat(disk.calls()).filteredOn("write temp-1"::equals).hasSize(18);
            assertThat(disk.calls()).filteredOn("fsync temp-1"::equals).hasSize(isBackground ? 2 : 1);
        }
    }

    /// In the background, call 18 is the fsync after 4 MB, and call 20 writes the last chunk.
    @Provide
    Arbitrary<Integer> failingCalls() {
        return Arbitraries.of(NO_CALL, 4, 18, 20);
    }
}
