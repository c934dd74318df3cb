package readis.persistence.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import readis.persistence.BreakingDisk;
import readis.persistence.LosingDisk;
import readis.protocol.Reply;
import readis.storage.HandClock;

/// What is told about saves: in INFO, by LASTSAVE, and to those who want to write.
class SaveFiguresTest {

    private static final long BEGINNING = HandClock.BEGINNING / 1000;

    private final BreakingDisk disk = new BreakingDisk(new LosingDisk(), -1);
    private final SaveHouse house = new SaveHouse(disk);

    @Test
    void lastsaveTellsWhenTheFileWasComplete() {
        assertThat(house.ask("LASTSAVE")).isEqualTo(Reply.integer(BEGINNING));
        house.pass(10);
        house.ask("SAVE");
        assertThat(house.ask("LASTSAVE")).isEqualTo(Reply.integer(BEGINNING + 10));
        house.ask("BGSAVE");
        house.pass(10);
        house.finish();
        assertThat(house.ask("LASTSAVE")).isEqualTo(Reply.integer(BEGINNING + 20));
    }

    @Test
    void aSaveTellsForHowLongItGoesOn() {
        assertThat(house.figure("rdb_last_bgsave_time_sec")).isEqualTo("-1");
        house.ask("BGSAVE");
        house.pass(3);
        assertThat(house.figure("rdb_bgsave_in_progress")).isEqualTo("1");
        assertThat(house.figure("rdb_current_bgsave_time_sec")).isEqualTo("3");
        house.finish();
        house.pass(4);
        assertThat(house.figure("rdb_bgsave_in_progress")).isEqualTo("0");
        assertThat(house.figure("rdb_current_bgsave_time_sec")).isEqualTo("-1");
        assertThat(house.figure("rdb_last_bgsave_time_sec")).isEqualTo("3");
    }

    @Test
    void savesAreCountedAnewAfterResetstat() {
        house.ask("SAVE");
        house.ask("BGSAVE");
        assertThat(house.figure("rdb_saves")).isEqualTo("2");
        house.resetFigures();
        assertThat(house.figure("rdb_saves")).isEqualTo("0");
    }

    @Test
    void writersHearOfAFailureUnlessSomebodyDoesNotCare() {
        disk.breakAfter(0);
        house.ask("BGSAVE");
        house.finish();
        assertThat(house.saves().failsWriters()).isTrue();
        house.set("stop-writes-on-bgsave-error", "no");
        assertThat(house.saves().failsWriters()).isFalse();
        house.set("stop-writes-on-bgsave-error", "yes");
        house.set("save", "");
        assertThat(house.saves().failsWriters()).isFalse();
    }
}
