package readis.persistence.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.inOrder;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mockito.InOrder;
import readis.persistence.BreakingDisk;
import readis.persistence.Disk;
import readis.persistence.FileDisk;
import readis.persistence.LosingDisk;
import readis.persistence.SnapshotFormat;
import readis.protocol.Bytes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.seed.Seed;

/// What comes of a save when something else happens before it is over.
class SaveOverlapTest {

    private final LosingDisk disk = new LosingDisk();
    private final SaveHouse house = new SaveHouse(disk);
    private final Disk watched = mock();
    private final Disk.Output output = mock();

    @Test
    void usage() throws IOException {
        house.ask("SET a 1");
        assertThat(house.ask("BGSAVE")).isEqualTo(Reply.simple("Background saving started"));
        house.ask("SET b 2");
        house.finish();
        assertThat(house.saved()).containsOnlyKeys("0:a");
        assertThat(house.figure("rdb_changes_since_last_save")).isEqualTo("1");
    }

    @Test
    void aFlushOfEverythingHasTheLastWord(@TempDir Path directory) throws IOException {
        SaveHouse real = new SaveHouse(new FileDisk(), directory);
        real.ask("SET a 1");
        real.ask("BGSAVE");
        real.work();
        real.snapshots().slice();
        real.flushAll();
        real.finish();
        assertThat(real.saved()).isEmpty();
    }

    @Test
    void theWalkWaitsForASlowDisk() throws IOException {
        for (int key = 0; key < 20; key++) {
            byte[] megabyte = new byte[1 << 20];
            Seed.random().nextBytes(megabyte);
            house.ask(Request.of(List.of(Bytes.of("SET"), Bytes.of("k" + key), Bytes.owning(megabyte))));
        }
        house.ask("BGSAVE");
        house.snapshots().slice();
        house.snapshots().slice();
        assertThat(house.figure("current_save_keys_processed")).isEqualTo("9");
        house.finish();
        assertThat(house.figure("rdb_last_bgsave_status")).isEqualTo("ok");
        assertThat(disk.size(house.saves().file())).isGreaterThan(20 << 20);
    }

    @Test
    void aFileIsSyncedBeforeItTakesItsPlace() throws IOException {
        when(watched.create(any())).thenReturn(output);
        SaveHouse house = new SaveHouse(watched);
        house.ask("BGSAVE");
        house.finish();
        InOrder order = inOrder(watched, output);
        order.verify(output).writeAll(any());
        order.verify(output).sync();
        order.verify(watched).rename(any(), eq(house.saves().file()));
        order.verify(watched).syncDirectory(LosingDisk.root());
        order.verify(output).close();
    }

    @Test
    void theFileOfASaveThatIsGivenUpIsClosedAndDeleted() throws IOException {
        when(watched.create(any())).thenReturn(output);
        SaveHouse house = new SaveHouse(watched);
        house.ask("BGSAVE");
        house.saves().cancel();
        house.finish();
        InOrder order = inOrder(watched, output);
        order.verify(watched).create(any());
        order.verify(output).close();
        order.verify(watched).delete(any());
        order.verifyNoMoreInteractions();
    }

    @Test
    void nothingIsLeftOfASaveThatFails() {
        BreakingDisk full = new BreakingDisk(disk, 1);
        SaveHouse house = new SaveHouse(full);
        house.ask("BGSAVE");
        house.finish();
        assertThat(full.hasBroken()).isTrue();
        assertThat(disk.contents()).isEmpty();
    }

    @Test
    void aSaveThatIsGivenUpHearsOfNoMoreChanges() {
        SnapshotFormat format = mock();
        when(format.entry(anyInt(), any(), any(), anyLong(), any())).thenReturn(SnapshotFormat.Pieces.NONE);
        house.ask("SET a 1");
        house.snapshots().begin(format, house.saves().file(), _ -> { });
        house.snapshots().cancel();
        house.ask("SET a 2");
        verify(format, never()).entry(anyInt(), any(), any(), anyLong(), any());
    }
}
