package readis.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.kit.Exercise.ExerciseTask;
import readis.kit.ScoreCard.TaskResult;

/// The card that the page of the exercises shows is one that the grader prints. With `-Dregenerate=true` it is
/// written anew.
@Tag("ci")
class SampleCardTest {

    private static final List<String> CONVERSATION =
            List.of("put k0 0", "put k1 0", "put k2 0", "put k3 0", "put k4 0", "find k1");

    private final Course course = Course.here();

    @Test
    void thePageShowsACard() {
        Path page = course.folder().resolve("README.md");
        String text = Sources.read(page);
        int begin = text.indexOf("```\n", text.indexOf("## The score card")) + 4;
        int end = text.indexOf("```\n", begin);
        String card = new CardText(sample(), new LawTexts(course.root())).text();
        if (Boolean.getBoolean("regenerate")) {
            Sources.write(page, text.substring(0, begin) + card + text.substring(end));
        } else {
            assertThat(text.substring(begin, end)).isEqualTo(card);
        }
    }

    /// What comes of forgetting the new table.
    private ScoreCard sample() {
        Exercise exercise = course.exercise("02a");
        return new ScoreCard(exercise, exercise.tasks().stream().map(SampleCardTest::result).toList(), List.of());
    }

    private static TaskResult result(ExerciseTask task) {
        boolean passed = task.number() != 4;
        Outcome outcome = new Outcome("DictMachineProperties.answersAsAMapDoes", passed, "",
                "[find k1]\nexpected: Optional[0]\nbut was: Optional.empty", CONVERSATION, 38, "", 0, Origin.NONE, "STO-1",
                1);
        return new TaskResult(task, List.of(outcome), "");
    }
}
