package readis.server.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Part marks, for a server that replies OK to every request of one letter, apart from those that a test breaks.
class StageCheckTest {

    private static final Duration GENEROUS = Duration.ofSeconds(30);
    private static final String PARTS = """
            # 1. Set-up: A is sent.
            -- start with --port {port} --
            > A
            OK
            # 2. B works. (builds on 1)
            > B
            OK
            # 3. C works. (builds on 2)
            > C
            OK
            # 4. D works. (builds on 1)
            > D
            OK
            # 5. E works. (no credit)
            > E
            OK
            # 6. F works after a restart.
            -- kill -9 --
            -- start with --port {port} --second yes --
            > F
            OK
            # 7. G works.
            > G
            OK
            # 8. H works.
            > H
            OK
            # 9. J works if I does. (builds on 8)
            -- unless I is an error --
              > J
              OK
            """;

    /// The requests that each start of the server has received.
    private final List<List<String>> runs = new CopyOnWriteArrayList<>();
    private String broken = "";
    private String silent = "";

    @TempDir
    private Path results;

    @Test
    void usage() throws IOException {
        FailureReport report = check("BI");
        assertThat(report.share()).isEqualTo(0.66);
        assertThat(report.progress()).isEqualTo("""
                The parts of this stage:
                  ok       1. Set-up: A is sent. (no credit)
                  X        2. B works.
                  blocked  3. C works.
                  ok       4. D works.
                  ok       5. E works. (no credit)
                  ok       6. F works after a restart.
                  ok       7. G works.
                  ok       8. H works.
                  skipped  9. J works if I does.
                Part marks: 4 of the 6 parts that count pass, so the stage earns 0.66.
                """);
        assertThat(requests()).containsExactly("AB", "ADE", "FGHI");
    }

    @Test
    void withoutPartMarksTheFirstFailureEndsTheStage() throws IOException {
        broken = "B";
        assertThat(checker(GENEROUS).withPartMarks(false).check(stage("id", PARTS)).orElseThrow().share()).isZero();
        assertThat(requests()).containsExactly("AB");
    }

    @Test
    void aFinalStageIsAllOrNothing() throws IOException {
        broken = "J";
        assertThat(checker(GENEROUS).check(stage("yt91", PARTS)).orElseThrow().share()).isZero();
    }

    @Test
    void aPartWithoutCreditCountsOnlyIfItFails() throws IOException {
        assertThat(check("D").progress()).contains("6 of the 7 parts");
        assertThat(check("DE").progress()).contains("6 of the 8 parts");
    }

    @Test
    void exactlyHalfIsEnough() throws IOException {
        assertThat(check("BDI").share()).isEqualTo(0.5);
        assertThat(check("BDEI").share()).isZero();
    }

    @Test
    void aBlockedPartCountsOnlyIfTheProgramWouldNotSkipIt() throws IOException {
        assertThat(check("HI").progress()).contains("skipped  9.", "5 of the 6 parts");
        assertThat(check("H").progress()).contains("blocked  9.", "5 of the 7 parts");
        assertThat(requests()).noneMatch(run -> run.contains("J"));
    }

    @Test
    void theCheckStopsAsSoonAsHalfIsOutOfReach() throws IOException {
        assertThat(check("AE").progress()).contains("4 more did not run", "at least 5 parts fail");
        assertThat(requests()).containsExactly("A", "E");
    }

    @Test
    void aResumedRunStartsTheProgramWithTheFlagsOfItsFirstPart() throws IOException {
        assertThat(check("FG").later()).singleElement().extracting(FailureReport::text).asString()
                .startsWith("G works.").contains("--second yes", "> G").doesNotContain("> F");
    }

    @Test
    void aResumedRunRemovesTheKeysThatTheProgramHasLoaded() {
        Parts parts = Parts.of(new Selection().stage("yt02").steps());
        Resumption resumption = new Resumption(parts);
        resumption.add(parts.all().get(4));
        assertThat(resumption.steps().get(1).step().line()).startsWith("-- remove with DEL");
    }

    @Test
    void eachPartThatTimesOutFailsAndTheOthersStillRun() throws IOException {
        silent = "CDEF";
        FailureReport report = checker(Duration.ofSeconds(1)).check(stage("id", PARTS)).orElseThrow();
        assertThat(report.progress()).contains("4 of the 8 parts");
        assertThat(requests()).containsExactly("ABC", "AD", "E", "F", "GHIJ");
    }

    @Test
    void aProgramThatEarnsAShareIsInspectedEvenIfNoRunPasses() throws IOException {
        broken = "J";
        List<Target> inspected = new ArrayList<>();
        assertThat(checker(GENEROUS).check(stage("id", PARTS), inspected::add).orElseThrow().share()).isPositive();
        assertThat(inspected).hasSize(1);
    }

    @Test
    void aSequenceRunsAfterAFailureAndIsNotShrunk() throws IOException {
        String sequence = """
                -- start with --port {port} --
                %s-- compare a random sequence with the model of a server --
                9 times PING
                """;
        broken = "DK";
        FailureReport report = checker(GENEROUS).check(stage("id", PARTS + "-- define --\n# 10. PING works.\n"
                + sequence.formatted("") + "# 11. PING works with K.\n"
                + sequence.formatted(ConditionalSteps.PREREQUISITES + "\nK\n"))).orElseThrow();
        assertThat(report.progress()).contains("X       10.", "skipped 11.", "6 of the 8 parts");
        assertThat(report.later().getLast().text()).contains("not shrunk");
    }

    @Test
    void theReportsHaveTheShareAndEveryBrokenRuleButStillSayThatTheStageFailed() throws IOException {
        broken = "DG";
        List<Stage> stages = List.of(stage("id", PARTS));
        Checker checker = checker(GENEROUS);
        Scorecard card = new Scorecard(stages, checker, Optional.empty(), List.of("server"));
        new CheckRun(checker, false, false, results, _ -> { }, () -> { }).run(stages, card);
        assertThat(card.allPassed()).isFalse();
        assertThat(results.resolve("card.txt")).content()
                .contains("0.71 / 1", "0.71/1", "X        4. D works.", "X        7. G works.", "--seed 0 --part-marks --");
        assertThat(results.resolve("card-transcript.txt")).content()
                .containsSubsequence("> D", "is wrong", "G works.", "> G");
        assertThat(results.resolve("junit.xml")).content().contains("<failure message=\"0.71 of 1 points\"");
        assertThat(results.resolve("results.json")).content().contains("\"score\": 0.71", "\"failed\"");
    }

    private FailureReport check(String brokenRequests) throws IOException {
        broken = brokenRequests;
        return checker(GENEROUS).check(stage("id", PARTS)).orElseThrow();
    }

    /// Without a start that gets no request, such as the inspection's.
    private List<String> requests() {
        return runs.stream().map(run -> String.join("", run)).filter(run -> !run.isEmpty()).toList();
    }

    private Checker checker(Duration timeout) {
        Program.Launcher server = (_, _) -> OneClientServer.start(this::serve);
        return new Checker(server, server, 0, timeout).withPartMarks(true);
    }

    /// Takes every capital letter for a request, so it gets PING wrong.
    private void serve(Socket client) throws IOException {
        List<String> requests = new CopyOnWriteArrayList<>();
        runs.add(requests);
        InputStream input = client.getInputStream();
        for (int next = input.read(); next >= 0; next = input.read()) {
            if (Character.isUpperCase(next)) {
                requests.add(Character.toString(next));
                String reply = silent.indexOf(next) >= 0 ? "" : broken.indexOf(next) >= 0 ? "-ERR no\r\n" : "+OK\r\n";
                client.getOutputStream().write(reply.getBytes(StandardCharsets.US_ASCII));
            }
        }
    }

    private static Stage stage(String id, String transcript) {
        return new Stage(id, "Title", new Stage.Track("", ""), "```transcript\n" + transcript + "```", List.of());
    }
}
