package readis.server.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.seed.Seed;
import readis.server.check.model.Model;

/// The search and the model, without a program: each test decides which steps fail.
class ModelSequencesTest {

    private static final String START = "-- start with --port {port} --";
    private static final String CRASH = "-- kill -9, and start again --";
    private static final Duration GENEROUS = Duration.ofMinutes(1);

    private final List<Step> stage = new Selection().stage("yt91").steps();
    private final long seed = Seed.random().nextLong();

    @Test
    void usage() {
        Model model = new Model("a server with a log", START);
        assertThat(model.apply("2> SET a 1 PX 200")).containsExactly("2> SET a 1 PX 200", "OK");
        assertThat(model.apply(CRASH)).containsExactly("-- kill -9 --", "-- 210 ms pass --", START);
        assertThat(model.apply("GET a")).containsExactly("> GET a", "(nil)");
    }

    @Test
    void aStepOnWhichCorrectServersDifferIsLeftOut() {
        Model model = new Model("a server with a log", START);
        List.of("SET a 1", "WATCH a").forEach(model::apply);
        assertThat(model.apply("2> RENAME a a")).isEmpty();
        assertThat(model.apply("MULTI")).isNotEmpty();
        assertThat(model.apply("PEXPIRE a 1")).isEmpty();
        assertThat(model.apply("FLUSHDB now")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"EXPIRE a soon", "PEXPIRE a 1.5", "EXPIRE a 9223372036854775", "PEXPIRE a 9223372036854775808"})
    void anInvalidTimeMayGetZeroOnlyForAMissingKey(String request) {
        Model model = new Model("a server", START);
        List<String> either = List.of("-- unless " + request + " is an error --", "  > " + request, "  (integer) 0");
        assertThat(model.apply(request)).isEqualTo(either);
        assertThat(model.apply(request + " extra")).endsWith("(error) ...");
        model.apply("SET a 1");
        assertThat(model.apply(request)).endsWith("(error) ...");
        model.apply("SET a 1 PX 1");
        assertThat(model.apply(request)).containsSequence(either);
    }

    @Test
    void appendingNothingMayOrMayNotCreateAKey() {
        Model model = new Model("a server", START);
        assertThat(model.apply("APPEND a \"\"")).endsWith("(integer) 0", "> DEL a", "(integer from) 0 to 1");
        assertThat(model.apply("GET a")).endsWith("(nil)");
        model.apply("SET a 1");
        assertThat(model.apply("APPEND a \"\"")).endsWith("(integer) 1");
    }

    @Test
    void aFlushMayLeaveAnExpiredKeyToBeCounted() {
        Model model = new Model("a server", START);
        List.of("SET a 1 PX 1", "SET b 1", "FLUSHDB").forEach(model::apply);
        assertThat(model.apply("DBSIZE")).endsWith("  (integer from) 0 to 1");
        model.apply("SET a 1");
        assertThat(model.apply("DBSIZE")).endsWith("  (integer) 1");
    }

    @Test
    void aMasterMayRefuseAQueuedWriteAtEitherTime() {
        Model model = new Model("a master", "-- start with --min-replicas-to-write 1 --");
        model.apply("MULTI");
        assertThat(model.apply("SET a 1")).isEmpty();
        assertThat(model.apply("2> SET a 1")).endsWith("(error) NOREPLICAS...");
        assertThat(model.apply("GET a")).endsWith("QUEUED");
    }

    @Test
    void aMalformedRequestAfterAskingIsLeftOut() {
        Model model = new Model("a cluster node", START);
        assertThat(model.apply("GET")).containsExactly("> GET", "(error) ...");
        model.apply("ASKING");
        assertThat(model.apply("GET")).isEmpty();
        assertThat(model.apply("CLUSTER SETSLOT 157")).isEmpty();
    }

    @Test
    void aWordMayHoldAnyBytes() {
        Model model = new Model("a server", START);
        assertThat(model.apply("append \"\\xe9\" \"\\x20\\r\\n\"")).endsWith("(integer) 3");
        assertThat(model.apply("KEYS ?")).containsExactly("> KEYS ?", "1~ \"\\xe9\"");
    }

    @Test
    void anInlineCommandRunsWhenItsLineIsComplete() {
        Model model = new Model("a server", START);
        assertThat(model.apply("-- client 1 sends the bytes \"\\nEC\" --")).hasSize(1);
        assertThat(model.apply("PING")).isEmpty();
        assertThat(model.apply("-- client 1 sends the bytes \"HO  a\\r\\n\" --"))
                .endsWith("-- client 1 receives --", "\"a\"");
    }

    @Test
    void waitersAreServedInOrderAfterTheWholeTransaction() {
        Model model = new Model("a server", START);
        assertThat(model.apply("6> BLPOP a 0")).containsExactly("-- client 6 waits in BLPOP a 0 --");
        assertThat(model.apply("6> PING")).isEmpty();
        List.of("5> BLPOP a 0", "MULTI", "RPUSH a x y z", "LPOP a").forEach(model::apply);
        assertThat(model.apply("EXEC")).endsWith(
                "-- client 6 receives --", "1) \"a\"", "2) \"y\"", "-- client 5 receives --", "1) \"a\"", "2) \"z\"");
        assertThat(model.apply("TYPE a")).endsWith("none");
    }

    @Test
    void aWriteThatLeavesACollectionAsItIsMayTriggerAWatch() {
        Model model = new Model("a server", START);
        List.of("RPUSH a x", "ZADD b 1 x", "WATCH a b").forEach(model::apply);
        assertThat(model.apply("2> LPOP a 0")).isEmpty();
        assertThat(model.apply("2> ZADD b 1 x")).isEmpty();
        assertThat(model.apply("2> ZADD b 2 x")).endsWith("(integer) 0");
    }

    @Test
    void onlyAMissingPrerequisiteSkipsASequence() throws IOException {
        List<Step> steps = Step.parse(List.of("-- define --", START, ConditionalSteps.PREREQUISITES, "FLUSHDB",
                "-- compare a random sequence with the model of a server --", "1 time PING"));
        for (int failed : List.of(0, 1, 2)) {
            ModelSequences sequences = new ModelSequences(_ -> Optional.of(failure(failed, "")), Duration.ZERO, _ -> "");
            List<Integer> skipped = new ArrayList<>();
            assertThat(sequences.check(steps, new Random(seed), _ -> false, skipped::add).isEmpty()).isEqualTo(failed == 1);
            assertThat(skipped).isEqualTo(failed == 1 ? List.of(3) : List.of());
        }
    }

    @Test
    void aTemplateCanRepeatWhatItHasDrawn() {
        assertThat(new Templates(List.of("<key> a|b"), new Random(seed)).draw(List.of("50 times <key>-<that key>|c")))
                .hasSize(50).containsOnly("a-a", "b-b", "c");
    }

    @Test
    void everyTaskEndsWithASequenceThatTheModelCanFollow() throws IOException {
        for (Chapters.Chapter chapter : Chapters.ALL) {
            List<Step> steps = new ArrayList<>();
            new ModelSequences(attempt -> {
                steps.addAll(attempt);
                return Optional.empty();
            }, GENEROUS, _ -> "").check(new Selection().stage(chapter.task()).steps(), new Random(seed), _ -> false,
                    _ -> { });
            assertThat(steps).as(chapter.task()).hasSizeGreaterThan(100);
        }
    }

    @Test
    void aFailureIsShrunkAndNamesItsChapters() throws IOException {
        assertThat(check(GENEROUS, ModelSequencesTest::killAfterSave).orElseThrow())
                .containsPattern("shrunk from \\d+ steps to 2 --").contains(START.substring(0, 20), "> SAVE\n-- kill -9 --")
                .contains("docs/07-persistence.md: SAVE, kill -9\n    Compare: Rewrite in persistence/")
                .doesNotContain("docs/04", "Compare: Watches");
    }

    @Test
    void withoutTimeToShrinkTheFirstFailureIsReported() throws IOException {
        assertThat(check(Duration.ZERO, ModelSequencesTest::killAfterSave).orElseThrow())
                .contains("not shrunk", "> SAVE", "docs/07-persistence.md");
        assertThat(check(Duration.ofNanos(1), ModelSequencesTest::killAfterSave).orElseThrow())
                .containsPattern("from (\\d+) steps to \\1, when shrinking");
    }

    @Test
    void aStartThatFailsWhileShrinkingDoesNotReplaceTheFailure() throws IOException {
        List<List<Step>> attempts = new ArrayList<>();
        assertThat(check(Duration.ofMillis(80), steps -> attempts.add(steps) && attempts.size() == 1 ? killAfterSave(steps)
                : Optional.of(failure(0, "too slow"))).orElseThrow())
                .contains("> SAVE").doesNotContain("too slow");
    }

    @Test
    void aSeedGivesTheSameSequencesAgain() throws IOException {
        assertThat(allAttempts()).hasSize(3).isEqualTo(allAttempts());
    }

    @Test
    void theNamedChaptersExist() {
        assertThat(Chapters.ALL).allSatisfy(chapter -> assertThat(Path.of("../../docs", chapter.page())).exists());
    }

    private List<List<String>> allAttempts() throws IOException {
        List<List<String>> attempts = new ArrayList<>();
        assertThat(check(GENEROUS, steps -> {
            attempts.add(steps.stream().map(Step::line).toList());
            return Optional.empty();
        })).isEmpty();
        return attempts;
    }

    private Optional<String> check(Duration shrinkingTime, ModelSequences.Runner runner) throws IOException {
        return new ModelSequences(runner, shrinkingTime, Chapters::of).check(stage, new Random(seed), _ -> false, _ -> { })
                .map(mismatch -> mismatch.summary() + mismatch.failure().text(mismatch.advice()));
    }

    private static Optional<Failure> killAfterSave(List<Step> steps) {
        List<String> lines = steps.stream().map(Step::line).toList();
        return IntStream.range(0, lines.size())
                .filter(i -> lines.get(i).equals("-- kill -9 --") && lines.subList(0, i).contains("> SAVE")).boxed()
                .findFirst().map(i -> failure(i, String.join("\n", lines.subList(0, i + 1))));
    }

    private static Failure failure(int step, String explanation) {
        return new Failure(step, new Transcript(), explanation, "", Optional.empty());
    }
}
