package readis.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import readis.build.NotOnWindows;
import readis.build.Processes;
import readis.protocol.Reply;
import readis.protocol.command.Gate;
import readis.server.config.ConfigurationLine;
import readis.server.nodes.FreePorts;

/// Follows the advice of each refused start as it is printed.
@NotOnWindows("it runs the advice with sh")
class StartAdviceTest {

    private final List<EmbeddedServer> servers = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void stopAll() {
        servers.forEach(EmbeddedServer::close);
    }

    @ParameterizedTest
    @CsvSource({"1, new", "2, old"})
    void theAofCanBeTurnedOnWithEitherData(int line, String value) throws IOException {
        write("--appendonly yes", "old");
        write("--appendonly no", "new");

        runShell(after("start again: ", refusal("--appendonly yes").get(line)));

        assertThat(start("--appendonly yes").ask("GET", "k")).isEqualTo(Reply.bulk(value));
    }

    @Test
    void theAofCanBeTurnedOffWithItsNewerData() throws IOException {
        leaveNewerAof();
        String advice = refusal("--appendonly no").get(1);

        EmbeddedServer once = start(after("start once with ", advice).split(",", -1)[0]);
        for (String command : after("send ", advice).replace(".", "").split(" and then ", -1)) {
            assertThat(once.ask(command.split(" ", -1))).isEqualTo(Reply.OK);
        }
        once.ask("CONFIG", "SET", "save", "");
        once.close();

        assertThat(start("--appendonly no").ask("GET", "k")).isEqualTo(Reply.bulk("new"));
    }

    @Test
    void theAofCanBeTurnedOffWithoutItsNewerData() throws IOException {
        leaveNewerAof();

        runShell(after("start again: ", refusal("--appendonly no").get(2)));

        assertThat(start("--appendonly no").ask("GET", "k")).isEqualTo(Reply.bulk("old"));
    }

    /// The rescue file is a snapshot that was saved no earlier. A second run of the command must do no harm.
    @ParameterizedTest
    @CsvSource({"1, rescued", "2, saved"})
    void aRescueFileCanBeUsedOrMovedAway(int line, String value) throws IOException {
        write("--appendonly yes", "saved");
        write("--dbfilename dump.rdb.rescue", "rescued");

        String command = after("start again: ", refusal("--appendonly yes").get(line));
        runShell(command + "; ! { " + command + "; } 2>/dev/null");

        assertThat(start("--appendonly yes").ask("GET", "k")).isEqualTo(Reply.bulk(value));
    }

    /// A cluster node takes its role from `nodes.conf`, whatever `replicaof` says.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aClusterReplicaCanServeAMastersFile(boolean isRescueFile) throws IOException {
        int port = FreePorts.next();
        String file = isRescueFile ? "dump.rdb.rescue" : "dump-%s.rdb".formatted(port);
        write("--dbfilename " + file, "kept");
        if (!isRescueFile) {
            Files.createFile(folder.resolve(file + ".master"));
        }
        String nodes = """
                %s :0@0 myself,slave %2$s 0 0 0 connected
                %2$s 127.0.0.1:0@0 master - 0 0 0 disconnected 0-16383
                """.formatted("a".repeat(40), "b".repeat(40));
        Path nodesFile = Files.writeString(folder.resolve("nodes.conf"), nodes);
        String options = "--port %s --cluster-enabled yes --cluster-port %s".formatted(port, FreePorts.next());

        List<String> advice = refusal(options);
        if (isRescueFile) {
            runShell(after("start again: ", advice.get(2)));
        }
        EmbeddedServer server = start(options + " " + after("add: ", advice.get(isRescueFile ? 3 : 2)));

        assertThat(server.ask("GET", "k")).isEqualTo(Reply.bulk("kept"));
        assertThat(server.ask("ROLE")).asString().contains("master");
        assertThat(nodesFile).content().contains("myself,slave");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--appendonly no", "--appendonly yes", "--appendonly yes --replicaof 127.0.0.1 0"})
    void aSecondServerGetsFilesOfItsOwn(String options) throws IOException {
        start("--appendonly yes");

        String added = after("add: ", refusal(options).getLast());

        assertThat(start(options + " " + added).isRunning()).isTrue();
    }

    @Test
    @Tag("ci")
    void aRefusalThatARetryCannotCureHasStatus78() throws IOException {
        leaveNewerAof();
        assertThat(runServer(FreePorts.next()).status()).isEqualTo(78);

        start("--appendonly yes");
        assertThat(runServer(FreePorts.next()).status()).as("the other server may stop").isEqualTo(1);
    }

    @Test
    @Tag("ci")
    void theLauncherOffersTheClientFirstAndThenASeparateServer() throws IOException {
        int port = start("--appendonly no").port();

        List<String> commands = launcherAdvice(port);

        assertThat(commands).hasSize(2).first().isEqualTo("cli -p " + port);
        assertServes(commands.getLast());
    }

    @Test
    @Tag("ci")
    void theLauncherOffersOnlyAnotherPortIfAnotherProgramHasThisOne() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            List<String> commands = launcherAdvice(other.getLocalPort());

            assertThat(commands).singleElement().asString().matches("--port \\d+");
            assertServes(commands.getFirst());
        }
    }

    @Test
    @Tag("ci")
    void theLauncherOffersASeparateServerIfOnlyTheFilesAreTaken() throws IOException {
        start("--appendonly no");

        assertServes(launcherAdvice(FreePorts.next()).getFirst());
    }

    @Test
    void theLauncherEndsWithAnotherFolderIfNothingIsSavedAndOtherwiseWithTheWarning() throws IOException {
        EmbeddedServer first = start("--appendonly no");
        assertThat(lastLineOfLauncher("--appendonly no")).containsSubsequence("--dir", "--dbfilename");

        first.ask("SAVE");
        assertThat(lastLineOfLauncher("--appendonly no")).containsSubsequence("warning", "--dbfilename");
    }

    @Test
    void theLauncherDoesNotChooseBetweenTwoFiles() throws IOException {
        int port = FreePorts.next();
        write("--dbfilename dump-%s.rdb".formatted(port), "old");

        assertThat(lastLineOfLauncher("--port " + port)).endsWith("the server did not start, see above");
    }

    private String lastLineOfLauncher(String options) throws IOException {
        return explain(String.join("\n", refusal(options)), 0).getLast();
    }

    /// The arguments of each command that `./readis --port PORT` prints when its server does not start.
    private List<String> launcherAdvice(int port) throws IOException {
        return explain(runServer(port).output(), port).stream().filter(line -> line.contains("./readis "))
                .map(line -> after("./readis ", line)).toList();
    }

    private static List<String> explain(String serverOutput, int port) throws IOException {
        String script = """
                readis=./readis output=$1 wanted_port=$2
                . ../packaging/programs.sh
                explain_failed_start --port "$2"
                """;
        Processes.Exit launcher = Processes.run(new ProcessBuilder("sh", "-euc", script, "sh", serverOutput,
                String.valueOf(port)).redirectErrorStream(true));
        return launcher.output().lines().toList();
    }

    private Processes.Exit runServer(int port) throws IOException {
        return Processes.run(process("--port " + port));
    }

    private void assertServes(String options) throws IOException {
        Process server = Processes.start(process(options));
        try (BufferedReader output = server.inputReader();
                WireClient client = WireClient.to(ServeCommandTest.portIn(output))) {
            assertThat(client.call("PING")).isEqualTo(Reply.PONG);
        } finally {
            server.destroyForcibly().onExit().join();
        }
    }

    private ProcessBuilder process(String options) {
        return new ProcessBuilder(ServeCommandTest.command("64m", arguments(options))).redirectErrorStream(true);
    }

    private void leaveNewerAof() throws IOException {
        write("--appendonly no", "old");
        try (EmbeddedServer server = start("--appendonly yes")) {
            server.ask("CONFIG", "SET", "save", "");
            server.ask("SET", "k", "new");
        }
    }

    private void write(String options, String value) throws IOException {
        try (EmbeddedServer server = start(options)) {
            server.ask("SET", "k", value);
        }
    }

    private EmbeddedServer start(String options) throws IOException {
        servers.add(EmbeddedServer.start(InstantSource.system(),
                ConfigurationLine.ofArguments(arguments("--port 0 " + options)), (_, _, _) -> Gate.Verdict.PASS));
        return servers.getLast();
    }

    private List<String> arguments(String options) {
        return Stream.concat(Stream.of("--dir", folder.toString()), Stream.of(options.split(" ", -1))).toList();
    }

    private List<String> refusal(String options) {
        return catchThrowable(() -> start(options)).getMessage().lines().toList();
    }

    private static String after(String marker, String line) {
        assertThat(line).contains(marker);
        return line.substring(line.indexOf(marker) + marker.length());
    }

    private static void runShell(String command) throws IOException {
        assertThat(Processes.run(new ProcessBuilder("sh", "-c", command)).status()).isZero();
    }
}
