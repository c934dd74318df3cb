package readis.persistence.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import readis.persistence.BreakingDisk;
import readis.persistence.LosingDisk;

/// What is told about saves: in INFO, by LASTSAVE, and to those who want to write.
class SaveFiguresTest {

    private final BreakingDisk disk = new BreakingDisk(new LosingDisk(), -1);
    private final SaveHouse house = new SaveHouse(disk);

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
}
