package readis.persistence.aof;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import readis.persistence.CarelessDisk;
import readis.persistence.LosingDisk;

/// What failed rewrites leave behind, and what INFO says about rewrites.
class RewriteTest {

    private final LosingDisk disk = new LosingDisk();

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

    @Test
    void resetstatForgetsFailures() {
        LogHouse.on(disk);
        LogHouse house = LogHouse.on(tooSmall());
        house.rewrite();
        assertThat(house.figure("aof_rewrites_consecutive_failures")).isEqualTo("1");
        house.resetFigures();
        assertThat(house.figure("aof_rewrites_consecutive_failures")).isEqualTo("0");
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
