package readis.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.kit.ScoreCard.TaskResult;

/// What the card says about a failed task whose manifest lists the laws STO-1 and STO-3.
class CardTextTest {

    private final Course course = Course.here();

    private String card(String message, String law) {
        return card("02a", message, law);
    }

    private String card(String id, String message, String law) {
        Exercise exercise = course.exercise(id).only(5);
        Outcome failure = new Outcome("A.b", false, "", Abbreviation.of(message), List.of(), 0, "", 0, Origin.NONE, law, 1);
        List<TaskResult> tasks = List.of(new TaskResult(exercise.task(5), List.of(failure), ""));
        return new CardText(new ScoreCard(exercise, tasks, List.of()), new LawTexts(course.root())).text();
    }

    private String cardOf(ThrowingCallable assertion) {
        return card(catchThrowable(assertion).getMessage(), "");
    }

    @Test
    void onlyALawThatIsViolatedIsNamed() {
        assertThat(card("wrong", "STO-3")).contains("Law STO-3: ").doesNotContain("Law STO-1");
        assertThat(card("replays/1-crash.txt\nvote: b voted twice", "")).contains("Law SIM-3: ").doesNotContain("Law STO");
        assertThat(card("expect: 'master' is not in the reply", "")).doesNotContain("Law ");
        assertThat(card("16b", "exception: n1 threw", "")).contains("n1 threw").doesNotContain("Law ");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 30, 300, 100_000})
    void theActualValueIsShownWhereItDiffers(int length) {
        for (String same : List.of("word ".repeat(length), "line\n".repeat(length))) {
            assertThat(cardOf(() -> assertThat(same + "wrong" + same).as(same).isEqualTo(same + "right" + same)))
                    .contains("wrong", "right").hasSizeLessThan(12_000);
            assertThat(cardOf(() -> assertThat("wrong").as(same).contains(same))).contains("wrong");
        }
    }
}
