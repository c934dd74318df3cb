package readis.kit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.report.sandbox.Sandbox;

/// Runs the example under "Set a task of your own" in `docs/course/grading.md`.
@Tag("ci")
class OwnTaskTest {

    private static final Pattern FENCE = Pattern.compile("(?ms)^```\\w+\n(.*?)^```$");
    private static final Set<String> PATH_OPTIONS = Set.of("--overlay", "--submission", "--class", "--roster", "--results");

    @TempDir
    private Path folder;
    private final Course course = Course.here();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private String trial;
    private String command;
    private String expectedLines;
    private String sampleCommand;

    @BeforeEach
    void followTheManual() {
        String manual = Sources.read(course.root().resolve("docs/course/grading.md"));
        List<String> fences = FENCE.matcher(manual.substring(manual.indexOf("## Set a task of your own"))).results()
                .map(fence -> fence.group(1)).toList();
        String reference = Sources.read(course.root().resolve("cluster/src/main/java/readis/cluster/HashSlot.java"));
        String answer = reference.substring(0, reference.lastIndexOf('}')) + fences.get(2) + "}\n";
        Sources.write(folder.resolve("hidden/09a/exercise.properties"), fences.get(0));
        Sources.write(folder.resolve("hidden/09a/src/test/java/readis/cluster/SameSlotTest.java"), fences.get(1));
        Sources.write(folder.resolve("hidden/09a/answer/src/main/java/readis/cluster/HashSlot.java"), answer);
        Sources.write(folder.resolve("submissions/ada/HashSlot.java"), answer);
        Sources.write(folder.resolve("submissions/bob/HashSlot.java"), reference);
        String router = Sources.read(course.root().resolve("cluster/src/main/java/readis/cluster/SlotRouter.java"));
        Sources.write(folder.resolve("submissions/ada/SlotRouter.java"), router);
        Sources.write(folder.resolve("submissions/bob/SlotRouter.java"), router);
        Sources.write(folder.resolve("gradebook.csv"), "ID,Slots\nada,\nbob,\n");
        trial = fences.get(3).strip().replace("./readis grade ", "");
        command = fences.get(4).strip().replace("./readis grade ", "") + (Sandbox.isAvailable() ? "" : " --no-sandbox");
        expectedLines = fences.get(5);
        Sources.write(folder.resolve("samples/09a/exercise.properties"), fences.get(0));
        Sources.write(folder.resolve("samples/09a/src/test/java/readis/cluster/SameSlotTest.java"), fences.get(1));
        Sources.write(folder.resolve("misspelt/HashSlot.java"), answer.replace(" same(", " sameSlot("));
        sampleCommand = fences.get(6).strip().replace("../grade ", "").replace("../../", "");
    }

    private int run(String options) {
        String[] words = options.split(" ", -1);
        for (int i = 1; i < words.length; i++) {
            words[i] = PATH_OPTIONS.contains(words[i - 1]) ? folder.resolve(words[i]).toString() : words[i];
        }
        return new Grade(course, new PrintStream(output, true, UTF_8)).commandLine().execute(words);
    }

    @Test
    void theInstructorsOwnAnswerGetsTheTasksPoints() {
        assertThat(run(trial + " --results trial")).isZero();
        assertThat(output.toString(UTF_8)).contains(" 10 / 10");
    }

    /// `HandoutCheck` runs the command in a handout.
    @Test
    void inACloneTheSampleTestsShowAMisspeltName() {
        assertThat(run(sampleCommand.replace(" .", " misspelt") + " --task 4 --results trial")).isZero();
        assertThat(output.toString(UTF_8)).contains(" 0 / 10", "cannot find symbol", "method same(");
    }

    @Test
    void theReferenceSolutionGetsOnlyThePublicTasksPoints() {
        int status = run(command);

        assertThat(output.toString(UTF_8).lines()).containsSequence(expectedLines.lines().toList());
        assertThat(status).isZero();
        assertThat(folder.resolve("09a/upload/gradebook.csv")).hasContent("ID,Slots\nada,35\nbob,25\n");
        assertThat(folder.resolve("09a/cards/bob/card.txt")).content(UTF_8).contains("a hidden test does not compile")
                .doesNotContain("SameSlotTest", "{a}1");
    }
}
