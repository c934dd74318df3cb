package readis.server.check;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.server.check.OneClientServer.sends;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.protocol.OperatingSystem;

/// What a report shows of a stage, for servers that send fixed bytes.
class FailureReportTest {

    private static final List<String> EXITS =
            OperatingSystem.IS_WINDOWS ? List.of("cmd", "/c", "exit 3 & rem") : List.of("sh", "-c", "exit 3");
    private static final Duration GENEROUS = Duration.ofSeconds(30);
    private static final String OK = "+OK\r\n";
    private static final String ERROR = "-ERR unknown command\r\n";
    private static final String PARTS = """
            # 1. A slot can be imported.
            -- start with --port {port} --cluster-enabled yes --
            > IMPORT
            OK
            # 2. Other keys are served.
            > UNRELATED
            OK
            # 3. The size is known.
            -- unless DBSIZE is an error --
              > DBSIZE
              (integer) 0
            # 4. A slot can be taken. (builds on 1)
            > TAKE
            OK
            # 5. A slot that was taken
            #    is served. (builds on 4)
            > GET a
            (nil)
            # 6. The server still runs.
            > PING
            PONG
            """;
    private static final String FAILS_PART_5 = OK + OK + ERROR + OK + "-MOVED\r\n";

    @TempDir
    private Path results;

    @Test
    void usage() throws IOException {
        assertThat(report(PARTS, FAILS_PART_5).text().replaceAll("--port \\d+", "--port N")).startsWith("""
                A slot that was taken is served.
                (This is the rule of part 5 of 6.)

                  # 1. A slot can be imported.
                  -- start with --port N --cluster-enabled yes --
                  > IMPORT
                  OK
                  (8 lines left out)
                  # 4. A slot can be taken. (builds on 1)
                  > TAKE
                  OK
                  # 5. A slot that was taken
                  #    is served. (builds on 4)
                  > GET a
                  (error) MOVED

                The reply to client 1 is wrong.
                """);
    }

    @Test
    void aPartThatBuildsOnNoOtherIsShownWithTheStart() throws IOException {
        assertThat(report(PARTS, OK + ERROR).excerpt()).contains("--cluster-enabled yes", "> UNRELATED")
                .doesNotContain("IMPORT", "#");
    }

    @Test
    void theProgressTellsPassedPartsFromSkippedOnes() throws IOException {
        assertThat(report(PARTS, FAILS_PART_5).progress()).isEqualTo("""
                The parts of this stage:
                  ok       1. A slot can be imported.
                  ok       2. Other keys are served.
                  skipped  3. The size is known.
                  ok       4. A slot can be taken.
                  X        5. A slot that was taken is served.
                  1 more did not run.
                """);
    }

    @Test
    void aConditionIsShownWithItsRequest() throws IOException {
        assertThat(report(PARTS, FAILS_PART_5).transcript())
                .contains("-- unless DBSIZE is an error --\n> DBSIZE\n(error) ERR unknown command\n(so the steps");
    }

    @Test
    void aStageWithoutPartsShowsItsStartAndItsLastLines() throws IOException {
        FailureReport report = report("-- start with --port {port} --dir x --\n" + "> SET a 1\nOK\n".repeat(100),
                OK.repeat(99) + ERROR);
        assertThat(report.excerpt()).containsPattern("^-- start .* --dir x --\n\\(160 lines left out\\)\n> SET");
        assertThat(report.transcript()).hasLineCount(201);
        assertThat(report.progress()).isEmpty();
    }

    @Test
    void theTranscriptHasALimit() {
        Transcript transcript = new Transcript();
        for (int i = 0; i < Transcript.MAX_LINES + 5; i++) {
            transcript.add("line " + i);
        }
        assertThat(transcript.text()).startsWith("(5 lines left out)\nline 5\n").hasLineCount(Transcript.MAX_LINES + 1);
    }

    @Test
    void aReportShowsTheLastRoundOfALoopAndTheTranscriptAll() throws IOException {
        FailureReport report = report("-- repeat these steps 3 times --\n  > SET a 1\n  OK\n> PING\nPONG\n", OK.repeat(4));
        assertThat(report.excerpt()).contains("3 times --\n(round 3)\n> SET a 1\nOK\n(all rounds passed)\n> PING");
        assertThat(report.transcript()).containsSubsequence("(round 1)", "(round 2)", "(round 3)");
    }

    @Test
    void aFailedSequenceFollowsThePartsThatPassed() throws IOException {
        FailureReport report = report("""
                # 1. PING works.
                > PING
                PONG
                -- define --
                # 2. GET works in any order.
                -- start with --port {port} --
                -- compare a random sequence with the model of a server --
                1 time GET a
                """, "+PONG\r\n");
        assertThat(report.text()).startsWith("GET works in any order.\n").contains("part 2 of 2", "-- a random sequence");
        assertThat(report.excerpt()).contains("-- start", "> GET a").doesNotContain("PING");
        assertThat(report.progress()).containsSubsequence("ok ", "PING works", "X ", "GET works");
        assertThat(report.transcript()).containsSubsequence("> PING", "# 2. GET works", "> GET a");
    }

    @Test
    void aLongOrBinaryValueIsShownByItsSize() throws IOException {
        FailureReport report = report("> SET \"\\xe9\" {10kb}\nOK\n> GET a\n\"{10kb}\"\n",
                OK + "$300\r\n" + "a".repeat(300) + "\r\n");
        assertThat(report.text()).contains("> SET \"\\xe9\" <10000 bytes>\n", "\"<300 bytes: " + "a".repeat(20) + "...>\"",
                "expected  $10000\\r\\n<10000 bytes>\\r\\n\n", "received  $300\\r\\n<300 bytes>\\r\\n\n");
    }

    @Test
    void anErrorWithFreeTextIsDescribedInWords() throws IOException {
        assertThat(report("> GET\n(error) ...\n", OK).outcome()).contains("expected  any error\n  received  OK\n");
        assertThat(report("> GET\n(error) READONLY...\n", ERROR).outcome())
                .contains("expected  any error that begins with READONLY\n");
        assertThat(report("> EXEC\n1) OK\n2) (error) ERR ...\n", "*0\r\n").outcome())
                .contains("2) any error that begins with ERR and a space\n");
        assertThat(report("> GET\n(error) ERR no such key\n", OK).outcome()).contains("expected  -ERR no such key\\r\\n");
    }

    @Test
    void onlyAProgramThatNeverAcceptsAConnectionHasNotStarted() throws IOException {
        Program.Launcher exits = ChildProcess.launcher(EXITS);
        Stage restart = stage("-- start with --port {port} --\n> PING\nOK\n-- kill -9 --\n".repeat(2));
        assertThat(new Checker(exits, exits, 0, GENEROUS).check(restart).orElseThrow().noStart()).contains(NoStart.ENDED);
        Iterator<Program.Launcher> starts = List.of(server(OK), exits).iterator();
        Program.Launcher once = (flags, output) -> starts.next().start(flags, output);
        assertThat(new Checker(once, once, 0, GENEROUS).check(restart).orElseThrow().noStart()).isEmpty();
    }

    @Test
    void aProgramThatDoesNotStartHasBrokenNoRuleOfAPart() throws IOException {
        Program.Launcher exits = ChildProcess.launcher(EXITS);
        assertThat(new Checker(exits, exits, 0, GENEROUS).check(stage(PARTS)).orElseThrow().text())
                .startsWith("The program must start");
    }

    @Test
    void theResultsHaveEachFailedStageUntilARunPasses() throws IOException {
        List<Stage> stages = List.of(stage("one", PARTS), stage("two", PARTS));
        run(stages, FAILS_PART_5);
        assertThat(results.resolve("card.txt")).content().doesNotContain("UNRELATED").containsSubsequence(
                "\none ", "card-transcript.txt", "ok       4.", "\ntwo ", "card-transcript.txt", "ok       4.");
        assertThat(results.resolve("card-transcript.txt")).content()
                .containsSubsequence("## one", "> UNRELATED", "is wrong", "## two", "> UNRELATED", "is wrong");
        run(stages, OK + OK + ERROR + OK + "$-1\r\n+PONG\r\n");
        assertThat(results.resolve("card-transcript.txt")).doesNotExist();
    }

    @Test
    void everyTaskNamesThePageThatSetsIt() {
        assertThat(Catalog.stages()).filteredOn(stage -> stage.track().name().equals("your-turn"))
                .filteredOn(stage -> !Selection.FINAL_STAGES.contains(stage.id())).isNotEmpty()
                .allSatisfy(stage -> assertThat(Chapters.toRead(stage)).anySatisfy(page ->
                        assertThat(Path.of("../..", page.replaceAll("#.*", ""))).content().contains("Task " + stage.id())));
    }

    private void run(List<Stage> stages, String replies) throws IOException {
        Checker checker = checker(replies);
        new CheckRun(checker, true, false, results, _ -> { }, () -> { })
                .run(stages, new Scorecard(stages, checker, Optional.empty(), List.of("server")));
    }

    private static FailureReport report(String transcript, String replies) throws IOException {
        return checker(replies).check(stage(transcript)).orElseThrow();
    }

    private static Checker checker(String replies) {
        return new Checker(server(replies), server(replies), 0, GENEROUS);
    }

    private static Program.Launcher server(String replies) {
        return (_, _) -> OneClientServer.start(sends(replies));
    }

    private static Stage stage(String transcript) {
        return stage("id", transcript);
    }

    private static Stage stage(String id, String transcript) {
        return new Stage(id, "Title", new Stage.Track("", ""), "```transcript\n" + transcript + "```", List.of());
    }
}
