package readis.persistence.aof;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import readis.persistence.BreakingDisk;
import readis.persistence.LosingDisk;
import readis.persistence.UnrecoverableException;
import readis.protocol.Bytes;
import readis.storage.Conversation;

/// The log of an older Redis, which was one file: an RDB, perhaps, and commands behind it.
class OldLogTest {

    private static final Path OLD_FILE = LosingDisk.root().resolve("appendonly.aof");
    private static final Bytes COMMAND = Bytes.of("*3\r\n$3\r\nSET\r\n$1\r\na\r\n$1\r\nx\r\n");

    private final LosingDisk disk = new LosingDisk();

    @Test
    void usage() {
        disk.put(OLD_FILE, COMMAND.toArray());
        LogHouse house = LogHouse.on(disk);
        house.say("SET b y");
        assertThat(LogHouse.text(disk, "appendonly.aof.manifest")).isEqualTo("""
                file appendonly.aof seq 1 type b
                file appendonly.aof.1.incr.aof seq 1 type i
                """);
        assertThat(LogHouse.on(disk.kill()).contents()).isEqualTo(house.contents()).hasSize(2);
    }

    @Test
    void whereThereIsALogAlreadyAnOldOneStaysOutside() {
        LogHouse house = LogHouse.on(disk);
        house.say("SET b y");
        disk.put(OLD_FILE, COMMAND.toArray());
        assertThat(LogHouse.on(disk).contents()).isEqualTo(house.contents());
        assertThat(disk.exists(OLD_FILE)).isTrue();
    }

    @Test
    void noCrashWhileItMovesInLosesIt() {
        disk.put(OLD_FILE, COMMAND.toArray());
        Map<String, Conversation.Held> contents = LogHouse.on(disk.kill()).contents();
        boolean broke = true;
        for (int faultAfter = 0; broke; faultAfter++) {
            LosingDisk machine = disk.kill();
            BreakingDisk breaking = new BreakingDisk(machine, faultAfter);
            try {
                LogHouse.on(breaking);
            } catch (UnrecoverableException noStart) {
                assertThat(breaking.hasBroken()).isTrue();
            }
            assertThat(LogHouse.on(machine.crash(_ -> 0)).contents()).isEqualTo(contents).hasSize(1);
            broke = breaking.hasBroken();
        }
    }

    @Test
    void whereverItsCommandsAreTornTheRdbBeforeThemStaysWhole() {
        LogHouse house = LogHouse.on(disk);
        house.say("SET a x");
        house.rewrite();
        house.say("SET b y", "SET c z");
        String base = LogHouse.text(disk, "appendonly.aof.2.base.rdb");
        String commands = LogHouse.text(disk, "appendonly.aof.2.incr.aof");
        for (int length = 0; length <= commands.length(); length++) {
            LosingDisk old = new LosingDisk();
            old.put(OLD_FILE, Bytes.ofLatin1(base + commands.substring(0, length)).toArray());
            Map<String, Conversation.Held> contents = LogHouse.on(old).contents();
            assertThat(contents).containsKey("0:a");
            assertThat(LogHouse.on(old).contents()).isEqualTo(contents);
        }
    }
}
