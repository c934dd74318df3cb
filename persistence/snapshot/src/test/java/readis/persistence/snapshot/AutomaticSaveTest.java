package readis.persistence.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import readis.persistence.BreakingDisk;
import readis.persistence.LosingDisk;
import readis.protocol.Reply;

/// When a save begins by itself.
class AutomaticSaveTest {

    private final BreakingDisk disk = new BreakingDisk(new LosingDisk(), -1);
    private final SaveHouse house = new SaveHouse(disk);

    private String savesAfterTick() {
        house.tick();
        house.finish();
        return house.figure("rdb_saves");
    }

    @Test
    void aSavePointNeedsItsChangesAndItsTime() {
        house.set("save", "60 2");
        house.ask("INCR a");
        house.pass(61);
        assertThat(savesAfterTick()).isEqualTo("0");
        house.ask("INCR a");
        assertThat(savesAfterTick()).isEqualTo("1");
        house.ask("INCR a");
        house.ask("INCR a");
        house.pass(60);
        assertThat(savesAfterTick()).isEqualTo("1");
        house.pass(1);
        assertThat(savesAfterTick()).isEqualTo("2");
    }

    @Test
    void anySavePointSuffices() {
        house.set("save", "3600 1 60 2");
        house.ask("INCR a");
        house.ask("INCR a");
        house.pass(61);
        assertThat(savesAfterTick()).isEqualTo("1");
    }

    @Test
    void aSaveThatFailedIsTriedAgainAfterFiveSeconds() {
        house.set("save", "60 1");
        house.ask("INCR a");
        house.pass(61);
        disk.breakAfter(0);
        assertThat(savesAfterTick()).isEqualTo("1");
        assertThat(house.figure("rdb_last_bgsave_status")).isEqualTo("err");
        house.pass(5);
        assertThat(savesAfterTick()).isEqualTo("1");
        house.pass(1);
        assertThat(savesAfterTick()).isEqualTo("2");
        assertThat(house.figure("rdb_last_bgsave_status")).isEqualTo("ok");
    }

    @Test
    void aScheduledSaveWaitsForARewriteAndHappensOnce() {
        List<String> heard = new ArrayList<>();
        house.snapshots().begin(house.format(), LosingDisk.root().resolve("rewrite"), _ -> heard.add("rewritten"));
        assertThat(house.ask("BGSAVE").toString()).contains("Another child process is active");
        assertThat(house.ask("BGSAVE SCHEDULE")).isEqualTo(Reply.simple("Background saving scheduled"));
        assertThat(savesAfterTick()).isEqualTo("0");
        assertThat(heard).containsExactly("rewritten");
        assertThat(savesAfterTick()).isEqualTo("1");
        assertThat(savesAfterTick()).isEqualTo("1");
    }
}
