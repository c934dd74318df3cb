package readis.laws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.build.Await;

@Tag("ci")
class PlantedBugTest {

    private static final String TEST = "AbsoluteValueProperties";

    private static PlantedBug returning(String expression) {
        return PlantedBug.in(AbsoluteValueProperties.class).replace("number < 0 ?\n -number : number", expression);
    }

    @Test
    void aCaughtBugPassesAndLeavesTheRealClassAlone() {
        returning("number").assertCaughtBy(AbsoluteValueProperties.class, "isNeverNegative");
        assertThat(AbsoluteValueProperties.absolute(-1)).isOne();
    }

    @Test
    void aCrashCountsAsCaught() {
        returning("number * number / Math.abs(number)").assertCaughtBy(TEST);
    }

    @Test
    void aSurvivorFails() {
        assertThatThrownBy(() -> returning("number * number").assertCaughtBy(TEST)).hasMessageContaining("survived");
    }

    @Test
    void missedCoverageDoesNotCountAsCaught() {
        assertThatThrownBy(() -> returning("0").assertCaughtBy(TEST)).hasMessageContaining("survived");
    }

    @Test
    void aTimeoutThatTheBugDidNotCauseDoesNotCountAsCaught() {
        assertThatThrownBy(() -> returning("number").assertCaughtBy(PlantedBugTest.class, "timesOutOnlyInAnIsolatedRun"))
                .hasMessageContaining("without the bug");
    }

    /// The subject of the test above.
    @Test
    void timesOutOnlyInAnIsolatedRun() {
        Await.await(Duration.ZERO, () -> "the class loader is the normal one",
                () -> getClass().getClassLoader().equals(Await.class.getClassLoader()));
    }

    @Test
    void anOutdatedEditFails() {
        assertOutdated("occurrences", () -> PlantedBug.in(TEST).replace("gone", ""));
        assertOutdated("occurrences", () -> PlantedBug.in(TEST).replace("number", ""));
        assertOutdated("source files", () -> PlantedBug.in("Gone"));
        assertOutdated("does not compile", () -> returning("gone").assertCaughtBy(TEST));
        assertOutdated("tests named", () -> returning("number").assertCaughtBy(TEST + "#gone"));
    }

    private static void assertOutdated(String reason, Runnable planting) {
        assertThatThrownBy(planting::run).hasMessageContainingAll(reason, "adapt this planted bug");
    }
}
