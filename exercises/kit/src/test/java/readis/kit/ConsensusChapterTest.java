package readis.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import readis.build.Processes;

/// Chapter 18 quotes scripts and failures of 16b and 16c. These tests run its commands and compare the output.
class ConsensusChapterTest {

    private static final Course COURSE = Course.here();
    private static final String CHAPTER = Sources.read(COURSE.root().resolve("docs/18-consensus.md"));
    private static final int VIOLATION = 1;

    @TempDir
    private Path folder;

    /// @param arguments the words after `./readis simulate`
    /// @param shown parts of the output; a line `...` separates two
    record Console(String arguments, String shown) {

        @Override
        public String toString() {
            return arguments;
        }
    }

    /// A row of the table under *Reading a score card*.
    private record Signs(int task, List<String> words, String mutant) {
    }

    static List<Console> failures() {
        return consoles().filter(console -> console.arguments().contains("--mutant")).toList();
    }

    private static Stream<Console> consoles() {
        return found("(?ms)^```console [^\n]+\n\\$ \\./readis simulate (.*?[^\\\\])\n(.*?)^```$", CHAPTER)
                .map(fence -> new Console(fence.group(1).replaceAll(" \\\\\n +", " "), fence.group(2)));
    }

    private static List<Signs> signs() {
        return found("(?m)^\\| (\\d) \\|(.*)\\|.*\\| `(.*)` \\|$", CHAPTER).map(row -> new Signs(
                Integer.parseInt(row.group(1)), found("`(.*?)`", row.group(2)).map(code -> code.group(1)).toList(),
                row.group(3))).toList();
    }

    private static Stream<MatchResult> found(String regex, String text) {
        return Pattern.compile(regex).matcher(text).results();
    }

    @Test
    void everyCommandIsRunAndItsScriptIsPrintedAsItIs() {
        assertThat(consoles()).hasSize(CHAPTER.split("```console", -1).length - 1);
        List<Path> scripts = failures().stream().map(console -> COURSE.root().resolve(console.arguments().split(" ", 2)[0]))
                .filter(file -> file.toString().endsWith(".txt")).toList();
        assertThat(scripts).isNotEmpty().allSatisfy(script -> assertThat(CHAPTER)
                .contains("```script The script " + script.getFileName() + "\n" + Sources.read(script) + "```\n"));
    }

    @Test
    void theTableHasEveryMutantWithTheFirstTaskThatItLoses() {
        assertThat(signs()).map(row -> row.mutant() + " " + row.task()).containsExactlyInAnyOrderElementsOf(
                COURSE.mutants(COURSE.exercise("16b")).stream().filter(mutant -> !mutant.loses().isEmpty())
                        .map(mutant -> mutant.name() + " " + mutant.loses().iterator().next()).toList());
    }

    @Tag("ci")
    @Tag("slow")
    @ParameterizedTest
    @MethodSource("failures")
    void theMutantFailsAsShownAndTheAnswerPasses(Console console) throws IOException, InterruptedException {
        assertThat(simulate(console.arguments(), VIOLATION)).containsSubsequence(console.shown().split("(?m)^\\.\\.\\.\n"));
        assertThat(simulate(console.arguments().replaceFirst("--mutant \\S+", "--answer"), 0)).endsWith("No violation.\n");
    }

    @Tag("ci")
    @Tag("slow")
    @Test
    void theLeaseHoldsWhileTheClocksRun() throws IOException, InterruptedException {
        assertThat(CHAPTER).contains("Without the line `clock leader 0%`");
        Path copy = Files.writeString(folder.resolve("lease.txt"),
                Sources.read(COURSE.root().resolve("docs/examples/consensus/lease.txt")).replace("clock leader 0%", ""));
        Simulate command = parse("--exercise 16b --no-shrink --mutant reads-under-a-lease");
        command.others.add(copy.toString());
        assertThat(simulate(command, 0)).endsWith("No violation.\n");
    }

    /// Each run is the one on the mutant's card.
    @Tag("ci")
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"lazy-names-no-leader, failover, 1", "acknowledges-before-a-majority, partitions, 3",
        "skips-the-consistency-check, partitions, 1", "truncates-on-a-stale-append, partitions, 21",
        "commits-past-the-append, takeovers, 35",
        "commits-an-earlier-term, handover, 1", "unsynced-entry, power, 2", "unsynced-vote, rivals, 1",
        "keeps-a-torn-record, power, 2", "reads-locally, former-leader, 1", "reads-under-a-lease, former-leader, 1",
        "installs-an-older-snapshot, snapshots, 1", "lazy-keeps-the-whole-log, compaction, 1"})
    void aFailureHasTheWordsThatTheTableQuotes(String mutant, String scenario, int seed)
            throws IOException, InterruptedException {
        Signs row = signs().stream().filter(any -> any.mutant().equals(mutant)).findFirst().orElseThrow();
        assertThat(simulate("%s --seed %s --exercise 16b --mutant %s".formatted(scenario, seed, mutant), VIOLATION))
                .contains(row.words());
    }

    @Tag("ci")
    @Tag("slow")
    @Test
    void theWholeCommandRunsAMutant() throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(Simulate.class.getName()));
        arguments.addAll(List.of(failures().getFirst().arguments().split(" ")));
        assertThat(run(new StudentClasses(folder), arguments, VIOLATION))
                .contains("Simulating with the mutant ", "one of these writes is lost");
    }

    @ParameterizedTest
    @CsvSource({"--mutant x, has no mutant 'x'; it has [acknowledges", "--answer --mutant votes-twice, choose either"})
    void aWrongOptionIsExplained(String options, String message) {
        assertThatExceptionOfType(KitException.class)
                .isThrownBy(() -> parse(options).compileAnswer(COURSE, COURSE.exercise("16b"), folder))
                .withMessageContaining(message);
    }

    @Test
    void aHandoutSaysThatItHasNoAnswer() throws IOException {
        Files.createDirectories(folder.resolve(Starter.PACKAGED));
        assertThatExceptionOfType(KitException.class)
                .isThrownBy(() -> parse("--answer").compileAnswer(new Course(folder), COURSE.exercise("16b"), folder))
                .withMessageContaining("a handout has no answers");
    }

    private static Simulate parse(String arguments) {
        return CommandLine.populateCommand(new Simulate(), arguments.split(" "));
    }

    private String simulate(String arguments, int status) throws IOException, InterruptedException {
        return simulate(parse(arguments), status);
    }

    /// As the command does, but compiles in this JVM, whose compiler is warm.
    private String simulate(Simulate command, int status) throws IOException, InterruptedException {
        Exercise exercise = COURSE.exercise(command.id.orElseThrow());
        return run(command.compileAnswer(COURSE, exercise, folder).orElseThrow(), command.simulatorArguments(exercise),
                status);
    }

    private String run(StudentClasses classes, List<String> arguments, int status) throws IOException, InterruptedException {
        Path output = folder.resolve("output.txt");
        ProcessBuilder java = classes.java(Stream.concat(Stream.of("-XX:TieredStopAtLevel=1"), arguments.stream()).toList())
                .directory(COURSE.root().toFile()).redirectErrorStream(true).redirectOutput(output.toFile());
        assertThat(Processes.run(Duration.ofMinutes(30), java).status()).as(() -> Sources.read(output)).isEqualTo(status);
        return Sources.read(output);
    }
}
