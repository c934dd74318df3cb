import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import readis.kit.Task;
import readis.kit.Trial;

/// Your properties must pass on the book's `Dict` and fail on each planted bug.
class PlantedBugsTest {

    private static final Trial YOURS = Trial.of("DictProperties");

    /// A property that always fails would appear to catch every bug.
    @BeforeEach
    void theyHoldOnTheBooksDict() {
        YOURS.onTheHouse().assertHolds();
    }

    @Test
    @Task(1)
    void theTableShrinks() {
        YOURS.on("cursor-counts-up").assertFails();
    }

    @Test
    @Task(2)
    void theTableGrows() {
        YOURS.on("scan-keeps-its-first-size").assertFails();
    }

    @Test
    @Task(3)
    void aResizeIsUnderWay() {
        YOURS.on("scan-skips-the-old-table").assertFails();
        YOURS.on("scan-skips-half-of-a-shrinking-table").assertFails();
    }

    /// A coverage check counts only in a property that also checks the scan.
    @Test
    @Task(4)
    void theTableNeverShrinks() {
        YOURS.on("cursor-counts-up").assertFails();
        YOURS.on("table-never-shrinks").assertFails();
    }
}
