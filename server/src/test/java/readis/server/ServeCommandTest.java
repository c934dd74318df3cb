package readis.server;

import static org.assertj.core.api.Assertions.assertThat;
import static readis.build.Await.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.build.Processes;
import readis.protocol.Reply;
import readis.protocol.Request;
import readis.server.nodes.FreePorts;

/// `readis server` as a process of its own: what it prints, how it ends.
@Tag("ci")
class ServeCommandTest {

    @TempDir
    private Path directory;

    @Test
    void usage() throws Exception {
        Process server = start("--port", "0");
        try (BufferedReader output = server.inputReader()) {
            int port = portIn(output);
            try (WireClient client = WireClient.to(port)) {
                assertThat(client.call("PING")).isEqualTo(Reply.PONG);
                client.send(Request.of("SHUTDOWN"));
                assertThat(client.untilClosed()).isEmpty();
            }
            assertThat(statusOf(server)).isZero();
            assertThat(output.lines()).last().asString().endsWith("Readis is now ready to exit, bye bye...");
        }
    }

    @Test
    void aTerminatedServerEndsWell() throws Exception {
        Path pidFile = directory.resolve("pid");
        Process server = start("--port", "0", "--pidfile", pidFile.toString());
        try (BufferedReader output = server.inputReader()) {
            portIn(output);
            assertThat(pidFile).hasContent(server.pid() + "\n");
            server.destroy();
            assertThat(statusOf(server)).isZero();
            assertThat(pidFile).doesNotExist();
        }
    }

    /// What cannot be saved would be lost: so the server stays, until somebody says that it may be lost.
    @Test
    void aServerThatCannotSaveStays() throws Exception {
        Path gone = Files.createDirectory(directory.resolve("gone"));
        Process server = startAs("--port", "0", "--dir", gone.toString(), "--save", "3600 1");
        try (BufferedReader output = server.inputReader(); WireClient client = WireClient.to(portIn(output))) {
            client.call("SET k v");
            Files.delete(gone.resolve("dump.rdb.lock"));
            Files.delete(gone);
            server.toHandle().destroy();
            assertThat(upTo("Errors trying to shut down", output)).contains("Received SIGTERM scheduling shutdown...",
                    "User requested shutdown...", "Error trying to save the DB, can't exit.");
            assertThat(client.call("GET k")).isEqualTo(Reply.bulk("v"));
            assertThat(client.call("CONFIG SET shutdown-on-sigterm force")).isEqualTo(Reply.OK);
            server.toHandle().destroy();
            assertThat(upTo("bye bye", output)).contains("Error trying to save the DB. Exit anyway.");
            assertThat(statusOf(server)).isZero();
        } finally {
            server.destroyForcibly();
        }
    }

    @Test
    void whoeverSaysNosaveSavesNothing() throws Exception {
        Process server = startAs("--port", "0", "--dir", directory.toString(), "--save", "3600 1", "--shutdown-on-sigterm",
                "nosave", "now");
        try (BufferedReader output = server.inputReader(); WireClient client = WireClient.to(portIn(output))) {
            client.call("SET k v");
            server.destroy();
            assertThat(statusOf(server)).isZero();
        }
        assertThat(directory.resolve("dump.rdb")).doesNotExist();
    }

    @Test
    void theServerIsReadyWhenItsFilesAreRead() throws Exception {
        String place = directory.toString();
        Process first = startAs("--port", "0", "--dir", place, "--save", "3600 1");
        try (BufferedReader output = first.inputReader(); WireClient client = WireClient.to(portIn(output))) {
            client.call("SET k v");
            first.destroy();
            assertThat(statusOf(first)).isZero();
        }
        Process second = startAs("--port", "0", "--dir", place, "--save", "");
        try (BufferedReader output = second.inputReader()) {
            assertThat(upTo("Ready to accept connections tcp", output)).containsSubsequence("Server initialized",
                    "DB loaded from disk", "Ready to accept connections tcp");
        } finally {
            second.destroy();
        }
    }

    @Test
    void filesHaveTheSameDigitsInEveryCountry() throws Exception {
        ProcessBuilder builder = new ProcessBuilder(command("1g", List.of("--port", "0", "--dir", directory.toString())));
        builder.environment().put("JAVA_TOOL_OPTIONS", "-Duser.language=fa -Duser.country=IR");
        Process persian = Processes.start(builder.redirectErrorStream(true));
        try (BufferedReader output = persian.inputReader(); WireClient client = WireClient.to(portIn(output))) {
            assertThat(client.call("SAVE")).isEqualTo(Reply.OK);
        } finally {
            persian.destroyForcibly();
        }
        assertThat(Files.readAllBytes(directory.resolve("dump.rdb"))).startsWith("REDIS0011".getBytes());
    }

    /// All that is written up to the line with these words.
    private static String upTo(String words, BufferedReader output) throws IOException {
        StringBuilder text = new StringBuilder();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            text.append(line).append('\n');
            if (line.contains(words)) {
                return text.toString();
            }
        }
        throw new AssertionError("the server never said '" + words + "', but:\n" + text);
    }

    @Test
    void theLogIsAsChattyAsTheLastSettingSays() throws Exception {
        Process server = start("--port", "0", "--enable-debug-command", "yes");
        try (BufferedReader output = server.inputReader()) {
            try (WireClient client = WireClient.to(portIn(output))) {
                client.call("CONFIG SET loglevel nothing");
                client.call("DEBUG LOG unheard");
                client.call("CONFIG SET loglevel warning");
                client.call("DEBUG LOG heard");
                client.send(Request.of("SHUTDOWN"));
                assertThat(client.untilClosed()).isEmpty();
            }
            assertThat(output.lines()).singleElement().asString().endsWith(" # DEBUG LOG: heard");
        }
    }

    @Test
    void aChattyLogTellsWhoComesAndGoes() throws Exception {
        Process server = start("--port", "0", "--loglevel", "verbose");
        try (BufferedReader output = server.inputReader()) {
            int port = portIn(output);
            WireClient.to(port).close();
            assertThat(output.lines().filter(line -> line.contains("- Accepted 127.0.0.1:")).findFirst()).isPresent();
            assertThat(output.lines().filter(line -> line.contains("- Client closed connection id=")).findFirst())
                    .isPresent();
        } finally {
            server.destroy();
        }
    }

    @Test
    void aServerWithoutADoorDoesNotStart() throws Exception {
        assertRefused(start("--bind", ""), "Configured to not listen anywhere");
    }

    @Test
    void aTakenPortIsNamed() throws Exception {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String port = String.valueOf(other.getLocalPort());
            assertRefused(start("--port", port), "Failed listening on port " + port);
        }
    }

    @Test
    void anUnknownDirectiveIsNamedWithItsPlace() throws Exception {
        Path file = Files.writeString(directory.resolve("redis.conf"), "port 0\nunheard-of yes\n");
        assertRefused(start(file.toString()), file + ", at line 2");
    }

    @Test
    void settingsCanBeLookedAtWithoutAServer() throws Exception {
        Path log = directory.resolve("log");
        Path file = Files.writeString(directory.resolve("redis.conf"), "port 0\nlogfile " + log + "\n");
        Process fine = start(file.toString(), "--check-config");
        try (BufferedReader output = fine.inputReader()) {
            assertThat(output.lines()).containsExactly("All 3 settings are valid.");
            assertThat(statusOf(fine)).isZero();
        }
        assertThat(log).doesNotExist();
        assertRefused(start(file.toString(), "--check-config", "--hz", "x"), ">>> 'hz \"x\"'");
    }

    @Test
    void lockedAdminPagesAreAcceptedOnlyAtAStartFromAFile() throws Exception {
        String port = String.valueOf(FreePorts.next());
        Path file = Files.writeString(directory.resolve("redis.conf"), "port 0\nrequirepass pw\nadmin-port " + port + "\n");
        assertRefused(start(file.toString(), "--check-config"), "Set admin-token", 78);
        assertRefused(start("--port", "0", "--admin-port", port, "--admin-user", "typo"), "'typo' does not exist", 78);

        Process server = start(file.toString());
        try (BufferedReader output = server.inputReader(); WireClient client = WireClient.to(portIn(output))) {
            assertThat(client.call("AUTH pw")).isEqualTo(Reply.OK);
        } finally {
            server.destroyForcibly();
        }
    }

    @Test
    void anArgumentIsNoNameOfAFileWithArguments() throws Exception {
        Path file = Files.writeString(directory.resolve("words"), "open");
        Process server = start("--port", "0", "--requirepass", "@" + file);
        try (BufferedReader output = server.inputReader(); WireClient client = WireClient.to(portIn(output))) {
            assertThat(client.call("AUTH open")).isInstanceOf(Reply.Error.class);
            assertThat(client.call("AUTH @" + file)).isEqualTo(Reply.OK);
        } finally {
            server.destroy();
        }
    }

    @Test
    void aSocketThatCannotBeIsNamedWithItsFolder() throws Exception {
        assertRefused(start("--port", "0", "--unixsocket", directory + "/none/s"), "the folder " + directory + "/none");
        assertRefused(start("--port", "0", "--unixsocket", directory + "/" + "x".repeat(108)), "longer than 107 bytes");
        assertRefused(start("--port", "0", "--unixsocket", "x".repeat(108), "--unixsocketperm", "700"), "107 bytes");
        assertRefused(start("--port", "0", "--dir", directory.toString(), "--unixsocket", "x".repeat(107)),
                "Failed opening Unix socket");
    }

    @Test
    void whatCannotBeServedIsNotSwallowed() throws Exception {
        assertRefused(start("--tls-port", "1"), "No tls-cert-file configured!");
        assertRefused(start("--syslog-enabled", "yes"), "the log goes to standard output");
    }

    /// Two servers that take themselves for the same node would lose data.
    @Test
    void aNodeHasItsFileForItself() throws Exception {
        String[] node = {"--port", "0", "--cluster-enabled", "yes", "--cluster-port", String.valueOf(FreePorts.next()),
            "--dir", directory.toString()};
        Process first = start(node);
        try (BufferedReader output = first.inputReader()) {
            portIn(output);
            assertRefused(start(node), "already used by a different Redis Cluster node");
        } finally {
            first.destroy();
        }
    }

    private static void assertRefused(Process server, String reason) throws InterruptedException, IOException {
        assertRefused(server, reason, 1);
    }

    private static void assertRefused(Process server, String reason, int status) throws InterruptedException, IOException {
        try (BufferedReader output = server.inputReader()) {
            await(() -> "the server exits with '" + reason + "'", () -> !server.isAlive());
            assertThat(String.join("\n", output.lines().toList())).contains(reason).doesNotContain("\tat ");
            assertThat(statusOf(server)).isEqualTo(status);
        } finally {
            server.destroyForcibly();
        }
    }

    private static Process start(String... arguments) throws IOException {
        return startWithin("1g", arguments);
    }

    /// A server process that may use `heap` of memory.
    static Process startWithin(String heap, String... arguments) throws IOException {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--save", ""));
        return launch(heap, all);
    }

    private static Process startAs(String... arguments) throws IOException {
        return launch("1g", List.of(arguments));
    }

    private static Process launch(String heap, List<String> arguments) throws IOException {
        return Processes.start(new ProcessBuilder(command(heap, arguments)).redirectErrorStream(true));
    }

    /// The words that start a server.
    static List<String> command(String heap, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx" + heap,
                "--enable-native-access=ALL-UNNAMED", "-cp", System.getProperty("java.class.path"),
                "readis.server.Main", "server"));
        command.addAll(arguments);
        return command;
    }

    /// Reads up to the line that says the server is ready; gives the port it named before.
    static int portIn(BufferedReader output) throws IOException {
        String port = "";
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            if (line.contains("port ")) {
                port = line.replaceAll(".*port (\\d+),.*", "$1");
            }
            if (line.contains("Ready to accept connections")) {
                return Integer.parseInt(port);
            }
        }
        throw new AssertionError("the server never said that it was ready");
    }

    private static int statusOf(Process server) throws InterruptedException {
        assertThat(server.waitFor(30, TimeUnit.SECONDS)).isTrue();
        return server.exitValue();
    }
}
