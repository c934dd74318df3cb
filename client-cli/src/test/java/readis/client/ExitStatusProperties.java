package readis.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Assume;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import readis.client.LoopbackServer.Run;
import readis.client.LoopbackServer.Script;
import readis.client.RealRedis.Outcome;
import readis.laws.Law;
import readis.protocol.Reply;

/// A script must be able to tell from the exit status that something was left undone.
class ExitStatusProperties {

    private static final Reply ERROR = Reply.error("ERR refused");

    enum Answer { VALUE, NULL, ERROR, LOSS }

    enum Feed { SUBSCRIBE, PSUBSCRIBE, SSUBSCRIBE, MONITOR }

    /// The part of a run that a script acts on.
    record Result(int status, int requests) {
        static Result of(Run run) {
            return new Result(run.status(), run.requests().size());
        }
    }

    @Property
    @Law("CLI-19")
    void repetitionsEndAtTheFirstFailure(@ForAll @Size(min = 1, max = 2) List<Answer> answers, @ForAll boolean errorsFail)
            throws IOException {
        Set<Answer> failures = errorsFail ? Set.of(Answer.ERROR, Answer.LOSS) : Set.of(Answer.LOSS);
        int successes = (int) answers.stream().takeWhile(answer -> !failures.contains(answer)).count();
        Run run = run(inTurn(answers), "", (errorsFail ? "-e" : "") + " -r " + answers.size() + " INCR n");
        assertThat(Result.of(run))
                .isEqualTo(successes == answers.size() ? new Result(0, successes) : new Result(1, successes + 1));
    }

    @Property
    @Law("CLI-19")
    void anEndlessRepetitionEndsWithItsConnection(@ForAll @IntRange(max = 3) int replies) throws IOException {
        Run run = run(inTurn(Collections.nCopies(replies, Answer.VALUE)), "", "-r -1 INCR n");
        assertThat(Result.of(run)).isEqualTo(new Result(1, replies + 1));
    }

    @Property
    @Law("CLI-19")
    void aClosedConnectionIsTheReplyToShutdown(@ForAll Answer answer) throws IOException {
        Run run = run(inTurn(List.of(answer)), "", "-e SHUTDOWN NOSAVE");
        assertThat(run.status()).isEqualTo(answer == Answer.ERROR ? 1 : 0);
    }

    @Property
    @Law("CLI-19")
    void independentLinesContinueAfterAFailure(@ForAll @Size(2) List<Answer> answers) throws IOException {
        assertThat(Result.of(run(inTurn(answers), "INCR a\nINCR b\n", ""))).isEqualTo(new Result(0, 2));
    }

    @Property
    @Law("CLI-19")
    void linesStopWhenTheirTransactionIsLost(@ForAll boolean watches, @ForAll @IntRange(max = 2) int replies)
            throws IOException {
        String lines = (watches ? "WATCH a\nGET a\n" : "") + "MULTI\nINCR a\nEXEC\nPING\n";
        ModelSession session = new ModelSession(Set.of(), _ -> { });
        Iterator<Reply> answers = lines.lines().limit(replies).map(session::answer).iterator();
        Run run = run(_ -> List.of(answers.hasNext() ? answers.next() : LoopbackServer.HANG_UP), lines, "");
        assertThat(Result.of(run)).isEqualTo(new Result(1, replies + 1));
    }

    @Property
    @Law("CLI-19")
    void linesStopAtTheFirstThatIsHeldBack(@ForAll("changes") String change) throws IOException {
        Run run = run(_ -> List.of(ERROR), change + "\nFLUSHDB\nSELECT 0\nPING\n", "");
        assertThat(Result.of(run)).isEqualTo(new Result(1, 1));
    }

    @Property
    @Law("CLI-19")
    void aLostFeedFailsAfterItsMessages(@ForAll Feed feed, @ForAll boolean isLine) throws IOException {
        Script script = _ -> List.of(Reply.simple("one"), Reply.simple("two"), LoopbackServer.HANG_UP);
        Run run = isLine ? run(script, "2 " + feed + "\nPING\n", "--raw") : run(script, "", "--raw -r 2 " + feed);
        assertThat(run).isEqualTo(
                new Run("one\ntwo\n", "Error: Server closed the connection\n", 1, List.of(List.of(feed.name()))));
    }

    @Property
    @Law("CLI-19")
    void aRefusedFeedIsAnOrdinaryError(@ForAll Feed feed, @ForAll boolean errorsFail) throws IOException {
        Run run = run(_ -> List.of(ERROR, LoopbackServer.HANG_UP), "", (errorsFail ? "-e " : "") + feed);
        assertThat(run.status()).isEqualTo(errorsFail ? 1 : 0);
    }

    @Property
    @Law("CLI-19")
    void everyTaskFailsUnsentWithoutItsUserOrDatabase(@ForAll("tasks") String task, @ForAll boolean isLogin)
            throws IOException {
        Assume.that(isLogin || !task.equals("MONITOR"));
        try (TestFolder folder = new TestFolder()) {
            List<String> arguments = argumentsOf((isLogin ? "--user ann -a pw " : "-n 99 ") + task, folder);
            Run run = LoopbackServer.run(inTurn(List.of(Answer.ERROR)), "FLUSHDB\n", arguments);
            assertThat(Result.of(run)).isEqualTo(new Result(1, 1));
        }
    }

    @Property
    @Law("CLI-19")
    void everyTaskButLinesFailsWithoutAServer(@ForAll("tasks") String task) throws IOException {
        try (TestFolder folder = new TestFolder()) {
            List<String> missingSocket = List.of("-s", folder.file("socket").toString());
            Outcome outcome = OurClient.run(Map.of(), "PING\n", Inputs.concat(missingSocket, argumentsOf(task, folder)));
            assertThat(outcome.status()).isEqualTo(task.isEmpty() ? 0 : 1);
        }
    }

    /// For a plain command, the server decides whether it needs the default user's password.
    @Property
    @Law("CLI-19")
    void aWrongPasswordOfTheDefaultUserStopsOnlyAMode(@ForAll("tasks") String task) throws IOException {
        try (TestFolder folder = new TestFolder()) {
            Run run = LoopbackServer.run(_ -> List.of(ERROR), "FLUSHDB\n", argumentsOf("-a wrong " + task, folder));
            assertThat(Result.of(run)).isEqualTo(task.startsWith("--") ? new Result(1, 1) : new Result(0, 2));
        }
    }

    @Property
    @Law("CLI-19")
    void aQueuedFeedDoesNotStopTheLines(@ForAll Feed feed) throws IOException {
        ModelSession session = new ModelSession(Set.of(), _ -> { });
        Run run = run(request -> List.of(session.answer(request.getFirst())), "MULTI\n" + feed + "\nDISCARD\n", "");
        assertThat(Result.of(run)).isEqualTo(new Result(0, 3));
    }

    /// As on a full disk. The status is 141 if this process writes to a pipe, and otherwise 1.
    @Property
    @Law("CLI-19")
    void outputThatCannotBeWrittenIsAFailure(@ForAll("printingTasks") String task) throws IOException {
        PrintStream closed = new PrintStream(OutputStream.nullOutputStream());
        closed.close();
        Main client = new Main(new Screen(closed, closed), InputStream.nullInputStream());
        Reply page = Reply.array(Reply.bulk("0"), Reply.array(Reply.bulk("k")));
        Script script = request -> request.contains("SCAN") ? List.of(page) : LoopbackServer.acceptAll(request);
        assertThat(run(script, "", task).status()).as("with output that can be written").isZero();
        try (LoopbackServer server = new LoopbackServer(script)) {
            assertThat(client.run(("-p " + server.port() + " " + task).split(" ", -1))).isIn(1, 141);
        }
    }

    @Property
    @Law("CLI-19")
    void aPipeSucceedsOnlyIfEveryCommandDoes(@ForAll @Size(max = 2) List<Answer> answers) throws IOException {
        boolean hasFailure = answers.contains(Answer.ERROR) || answers.contains(Answer.LOSS);
        assertThat(pipe(answers).status()).isEqualTo(hasFailure ? 1 : 0);
    }

    @Property
    @Law("CLI-19")
    void aPipeCountsItsRepliesAndErrors(@ForAll @Size(max = 3) List<Boolean> failures) throws IOException {
        Run run = pipe(failures.stream().map(fails -> fails ? Answer.ERROR : Answer.VALUE).toList());
        assertThat(run.out())
                .endsWith("errors: %s, replies: %s\n".formatted(Collections.frequency(failures, true), failures.size()));
    }

    @Property
    @Law("CLI-19")
    void aPipeFailsIfTheServerFallsSilent(@ForAll @IntRange(max = 2) int replies) throws IOException {
        Script script = request -> request.contains("PING") ? List.of(Reply.PONG) : List.of();
        Run run = run(script, "PING\n".repeat(replies) + "BLPOP q 0\n", "--pipe --pipe-timeout 0.01");
        assertThat(run.err()).startsWith("No replies for");
        assertThat(run.status()).isOne();
    }

    @Property
    @Law("CLI-19")
    void aPipePrintsEachError(@ForAll @IntRange(max = 2) int errors) throws IOException {
        assertThat(pipe(Collections.nCopies(errors, Answer.ERROR)).err()).isEqualTo("ERR refused\n".repeat(errors));
    }

    private static Run pipe(List<Answer> answers) throws IOException {
        Script commands = inTurn(answers);
        return run(request -> request.contains("ECHO") ? LoopbackServer.acceptAll(request) : commands.answer(request),
                "GETDEL k\n".repeat(answers.size()), "--pipe");
    }

    /// Gives one answer per request, and hangs up when there is none left.
    private static Script inTurn(List<Answer> answers) {
        Iterator<Answer> rest = answers.iterator();
        return _ -> List.of(switch (rest.hasNext() ? rest.next() : Answer.LOSS) {
            case VALUE -> Reply.bulk("v");
            case NULL -> Reply.NULL;
            case ERROR -> ERROR;
            case LOSS -> LoopbackServer.HANG_UP;
        });
    }

    private static Run run(Script script, String input, String arguments) throws IOException {
        return LoopbackServer.run(script, input, Inputs.words(arguments));
    }

    private static List<String> argumentsOf(String task, TestFolder folder) throws IOException {
        Path script = folder.write("a.lua", "return 1");
        return Inputs.words(task).stream().map(word -> word.equals("FILE") ? script.toString() : word).toList();
    }

    /// The empty task runs the lines of the standard input. MONITOR needs no database.
    @Provide
    Arbitrary<String> tasks() {
        return Arbitraries.of("", "FLUSHDB", "MONITOR", "--eval FILE", "--scan", "--bigkeys", "--pipe", "--rdb -");
    }

    @Provide
    Arbitrary<String> printingTasks() {
        return Arbitraries.of("GET k", "--scan", "--pipe");
    }

    /// An unset shell variable leaves SELECT without its argument.
    @Provide
    Arbitrary<String> changes() {
        return Arbitraries.of("SELECT 99", "select", "SELECT x", "SELECT 1 # the cache", "NSUSE shop", "NSUSE",
                "AUTH ann pw", "HELLO 3 AUTH ann pw");
    }
}
