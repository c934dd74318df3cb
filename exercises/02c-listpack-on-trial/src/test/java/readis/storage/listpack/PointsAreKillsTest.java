package readis.storage.listpack;

import java.util.List;
import org.junit.jupiter.api.Test;
import readis.kit.Task;
import readis.kit.Trial;

/// Each of your classes must pass on the reference and fail on its planted bugs.
class PointsAreKillsTest {

    @Test
    @Task(1)
    void whatGoesInComesOut() {
        holdsAndKills("OneEntryProperties", "forgets-the-sign", "one-too-many-in-three-bytes");
    }

    @Test
    @Task(2)
    void fromTheRightItIsTheSameList() {
        holdsAndKills("BothEndsProperties", "two-bytes-back");
    }

    @Test
    @Task(3)
    void itChangesAsAListDoes() {
        holdsAndKills("ChangeProperties",
                "forgets-where-it-put-it", "deletes-what-is-not-there", "takes-the-end-for-an-entry");
    }

    @Test
    @Task(4)
    void eachNumberTakesTheFewestBytes() {
        holdsAndKills("FewestBytesProperties", "one-byte-too-wide");
    }

    @Test
    @Task(5)
    void itCanCountBeyondWhatItsHeaderCan() {
        holdsAndKills("ManyEntriesProperties", "counts-to-65535", "wraps-its-count");
    }

    @Test
    @Task(6)
    void aHashInTheServerIsAMap() {
        holdsAndKills("ServerHashProperties", "takes-values-for-names");
    }

    private static void holdsAndKills(String properties, String... bugs) {
        Trial trial = Trial.of("readis.storage.listpack." + properties);
        trial.onTheHouse().assertHolds();
        List.of(bugs).forEach(bug -> trial.on(bug).assertFails());
    }
}
