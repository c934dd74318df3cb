package readis.persistence.aof;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import readis.persistence.CarelessDisk;
import readis.persistence.LosingDisk;
import readis.protocol.Reply;

/// When a rewrite begins, and when it has to wait.
class RewriteTest {

    private static final String[] EAGER = {"auto-aof-rewrite-min-size", "0", "auto-aof-rewrite-percentage", "50"};

    private final LosingDisk disk = new LosingDisk();

    private static LogHouse grown(LogHouse house) {
        for (int i = 0; i < 50; i++) {
            house.say("SET key" + i + " " + i);
        }
        return house;
    }

    private static void tickOften(LogHouse house) {
        for (int i = 0; i < 5; i++) {
            house.tick();
            house.endSnapshot();
        }
    }

    @Test
    void aLogThatHasGrownIsRewrittenOnce() {
        LogHouse house = grown(LogHouse.on(disk, EAGER));
        tickOften(house);
        assertThat(house.figure("aof_rewrites")).isEqualTo("1");
    }

    @Test
    void noGrowthIsTooMuchForZeroPercent() {
        LogHouse house = grown(LogHouse.on(disk, "auto-aof-rewrite-min-size", "0", "auto-aof-rewrite-percentage", "0"));
        tickOften(house);
        assertThat(house.figure("aof_rewrites")).isEqualTo("0");
    }

    @Test
    void whoAsksDuringASnapshotGetsOneRewriteAfterIt() {
        LogHouse house = LogHouse.in(LogHouse.Surroundings.SLOW, disk);
        List<String> complete = new ArrayList<>();
        house.beginSnapshot(() -> complete.add("snapshot"));
        assertThat(house.rewrite()).isEqualTo(Reply.simple("Background append only file rewriting scheduled"));
        house.tick();
        house.endSnapshot();
        assertThat(complete).containsExactly("snapshot");
        assertThat(house.figure("aof_rewrites")).isEqualTo("0");
        tickOften(house);
        assertThat(house.figure("aof_rewrites")).isEqualTo("1");
    }

    @Test
    void aLogThatHasGrownWaitsForTheEndOfASnapshot() {
        LogHouse house = grown(LogHouse.in(LogHouse.Surroundings.SLOW, disk, EAGER));
        List<String> complete = new ArrayList<>();
        house.beginSnapshot(() -> complete.add("snapshot"));
        house.tick();
        house.endSnapshot();
        assertThat(complete).containsExactly("snapshot");
        house.tick();
        assertThat(house.figure("aof_rewrite_in_progress")).isEqualTo("1");
    }

    /// A disk on which there is room for everything but a base.
    private CarelessDisk tooSmall() {
        return new CarelessDisk(disk) {
            @Override
            public void rename(Path from, Path to) throws IOException {
                if (to.toString().endsWith("base.rdb")) {
                    throw new IOException("No space left on device");
                }
                super.rename(from, to);
            }
        };
    }

    @Test
    void triesThatFailShareAnIncrement() {
        LogHouse.on(disk).say("SET a 1");
        LogHouse house = LogHouse.on(tooSmall());
        house.rewrite();
        house.rewrite();
        assertThat(disk.list(LogHouse.DIRECTORY)).containsExactlyInAnyOrder("appendonly.aof.manifest",
                "appendonly.aof.1.base.rdb", "appendonly.aof.1.incr.aof", "appendonly.aof.2.incr.aof");
        house.say("SET b 2");
        assertThat(LogHouse.on(disk).contents()).containsOnlyKeys("0:a", "0:b");
    }

    /// The minutes in which a rewrite was tried, the first three tries being in the first one.
    private static List<Integer> minutesOfTries(LogHouse house) {
        List<Integer> minutes = new ArrayList<>();
        String before = house.figure("aof_rewrites");
        for (int minute = 0; minute < 200; minute++) {
            tickOften(house);
            if (!house.figure("aof_rewrites").equals(before)) {
                minutes.add(minute);
            }
            before = house.figure("aof_rewrites");
            house.conversation().clock().advance(Duration.ofMinutes(1));
        }
        return minutes;
    }

    @Test
    void afterThreeFailuresTheNextTriesAreFurtherAndFurtherApart() {
        LogHouse.on(disk);
        LogHouse house = grown(LogHouse.on(tooSmall(), EAGER));
        tickOften(house);
        assertThat(house.figure("aof_rewrites_consecutive_failures")).isEqualTo("3");
        house.resetFigures();
        assertThat(house.figure("aof_rewrites_consecutive_failures")).isEqualTo("0");
        assertThat(minutesOfTries(house)).containsExactly(0, 1, 3, 7, 15, 31, 63, 123, 183);
    }

    @Test
    void soAreThoseOfALogThatWasSwitchedOn() {
        LogHouse house = LogHouse.on(tooSmall(), "appendonly", "no");
        house.set("appendonly", "yes");
        assertThat(minutesOfTries(house)).containsExactly(0, 1, 3, 7, 15, 31, 63, 123, 183);
    }

    /// How many bytes there are in the files in whose names `pattern` is found.
    private String size(String pattern) {
        return String.valueOf(disk.list(LogHouse.DIRECTORY).stream().filter(Pattern.compile(pattern).asPredicate())
                .mapToInt(name -> LogHouse.text(disk, name).length()).sum());
    }

    @Test
    void theFiguresTellHowLargeTheLogIs() {
        LogHouse.on(disk).say("SET a x");
        LogHouse house = LogHouse.in(LogHouse.Surroundings.SLOW, disk);
        house.say("SET a y");
        assertThat(house.figure("aof_current_size")).isEqualTo(size("base|incr"));
        assertThat(house.figure("aof_base_size")).isEqualTo(size("base"));
        house.rewrite();
        house.say("SET b z");
        assertThat(house.figure("aof_current_size")).isEqualTo(size("base|incr"));
        house.endSnapshot();
        assertThat(house.figure("aof_base_size")).isEqualTo(size("base|incr"));
        house.say("SET c z");
        assertThat(house.figure("aof_current_size")).isEqualTo(size("base|incr"));
    }

    @Test
    void theFiguresTellHowLongARewriteTakes() {
        LogHouse house = LogHouse.in(LogHouse.Surroundings.SLOW, disk);
        house.rewrite();
        house.conversation().clock().advance(Duration.ofSeconds(3));
        assertThat(house.figure("aof_current_rewrite_time_sec")).isEqualTo("3");
        assertThat(house.figure("aof_last_rewrite_time_sec")).isEqualTo("-1");
        house.endSnapshot();
        assertThat(house.figure("aof_current_rewrite_time_sec")).isEqualTo("-1");
        assertThat(house.figure("aof_last_rewrite_time_sec")).isEqualTo("3");
        house.resetFigures();
        assertThat(house.figure("aof_rewrites")).isEqualTo("0");
    }
}
