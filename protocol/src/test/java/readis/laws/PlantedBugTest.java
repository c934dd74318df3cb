package readis.laws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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
    void anOutdatedEditFails() {
        assertThatThrownBy(() -> PlantedBug.in(TEST).replace("gone", "")).hasMessageContaining("occurrences");
        assertThatThrownBy(() -> PlantedBug.in(TEST).replace("number", "")).hasMessageContaining("occurrences");
        assertThatThrownBy(() -> returning("gone").assertCaughtBy(TEST)).hasMessageContaining("does not compile");
        assertThatThrownBy(() -> returning("number").assertCaughtBy(TEST + "#gone")).hasMessageContaining("tests named");
    }
}
