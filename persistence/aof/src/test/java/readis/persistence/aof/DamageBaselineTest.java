package readis.persistence.aof;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.persistence.LosingDisk;
import readis.persistence.UnrecoverableException;
import readis.protocol.Bytes;
import readis.storage.Conversation.Held;

/// Flips each bit of a short AOF in turn, and prints what a restart makes of the damaged files. See docs/course/projects.md.
@Tag("ci")
class DamageBaselineTest {

    /// Names and values of settings, for the server that writes the file and for those that load it.
    private static final String[] SETTINGS = {"appendfsync", "always"};
    private static final String FILE = "appendonly.aof.1.incr.aof";
    private static final int RECORDS = 5;
    private static final String VALUE = "0123456789".repeat(10);

    private enum Outcome {
        REFUSED("are refused"),
        RIGHT_DATA("load the right data"),
        LOST_LAST_RECORD("load without the last record, which is the damaged one"),
        LOST_LATER_RECORDS("load without the damaged record and all later ones"),
        WRONG_DATA("load other wrong data");

        private final String description;

        Outcome(String description) {
            this.description = description;
        }
    }

    private final LosingDisk disk = new LosingDisk();
    /// Element n is the data after n records.
    private final List<Map<String, Held>> states = new ArrayList<>();

    @Test
    void theIntactFileLoadsAndSomeDamageIsDetected() {
        byte[] intact = writeFile();
        assertThat(load(intact)).isEqualTo(Outcome.RIGHT_DATA);

        Map<Outcome, Integer> counts = new EnumMap<>(Outcome.class);
        for (int bit = 0; bit < intact.length * Byte.SIZE; bit++) {
            byte[] damaged = intact.clone();
            damaged[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            counts.merge(load(damaged), 1, Integer::sum);
        }

        System.out.printf("An AOF of %s records has %s bytes. Of its copies with one flipped bit:%n", RECORDS,
                intact.length);
        for (Outcome outcome : Outcome.values()) {
            System.out.printf("%7s %s%n", counts.getOrDefault(outcome, 0), outcome.description);
        }
        assertThat(counts).containsKey(Outcome.REFUSED);
    }

    private byte[] writeFile() {
        LogHouse server = LogHouse.on(disk, SETTINGS);
        states.add(server.contents());
        for (int record = 0; record < RECORDS; record++) {
            server.say("SET key:" + record + " " + VALUE);
            states.add(server.contents());
        }
        return Bytes.ofLatin1(LogHouse.text(disk, FILE)).toArray();
    }

    private Outcome load(byte[] file) {
        LosingDisk copy = disk.kill();
        copy.put(LogHouse.DIRECTORY.resolve(FILE), file);
        try {
            return outcomeOf(LogHouse.on(copy, SETTINGS).contents());
        } catch (UnrecoverableException _) {
            return Outcome.REFUSED;
        }
    }

    private Outcome outcomeOf(Map<String, Held> data) {
        int loadedRecords = states.indexOf(data);
        return switch (loadedRecords) {
            case -1 -> Outcome.WRONG_DATA;
            case RECORDS -> Outcome.RIGHT_DATA;
            case RECORDS - 1 -> Outcome.LOST_LAST_RECORD;
            default -> Outcome.LOST_LATER_RECORDS;
        };
    }
}
