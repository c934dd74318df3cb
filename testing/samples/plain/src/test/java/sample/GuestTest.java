package sample;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.text.NumberFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import readis.testing.TestRedis;
import readis.testing.junit.ReadisTest;

/// A project that depends only on JUnit. The embedded server must not change process-wide state.
class GuestTest {

    private static String ask(TestRedis redis, String line) throws IOException {
        try (Socket socket = new Socket(redis.host(), redis.port())) {
            socket.getOutputStream().write((line + "\r\n").getBytes(StandardCharsets.UTF_8));
            return new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8)).readLine();
        }
    }

    @ReadisTest
    void itAnswers(TestRedis redis) throws IOException {
        assertEquals("+PONG", ask(redis, "PING"));
    }

    @ReadisTest
    @DisabledOnOs(OS.WINDOWS)
    void itRunsScripts(TestRedis redis) throws IOException {
        assertEquals(":3", ask(redis, "EVAL \"return 1 + 2\" 0"));
    }

    @ReadisTest
    void theProcessStaysAsItIs() throws IOException {
        Locale locale = Locale.getDefault();
        PrintStream output = System.out;
        Set<Thread> threads = stubbornThreads();
        try (TestRedis redis = TestRedis.start()) {
            ask(redis, "SET a 1");
            assertEquals(threads, stubbornThreads());
        }
        assertSame(locale, Locale.getDefault());
        assertSame(output, System.out);
    }

    @Test
    void modulesAndSentinelsNeedNoFurtherLibrary() {
        try (TestRedis redis = TestRedis.builder().replicas(1).sentinels(1).start()) {
            redis.call("SETTAG", "page", "v", "tea");
            redis.faults().failOver();
            assertEquals(1L, redis.replicas().getFirst().call("INVALIDATE", "tea"));
        }
    }

    @Test
    void theAdminPagesNeedNoFurtherLibrary() throws IOException, InterruptedException {
        int port;
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        Set<Thread> threads = stubbornThreads();
        try (TestRedis redis = TestRedis.builder().config("admin-port", String.valueOf(port)).replicas(1).start();
                HttpClient http = HttpClient.newHttpClient()) {
            URI base = URI.create("http://" + redis.host() + ":" + port);
            HttpRequest command = HttpRequest.newBuilder(base.resolve("/command")).header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString("{\"line\": \"SET a 1\"}")).build();
            assertEquals(200, http.send(command, HttpResponse.BodyHandlers.discarding()).statusCode());
            HttpRequest metrics = HttpRequest.newBuilder(base.resolve("/metrics")).build();
            assertTrue(http.send(metrics, HttpResponse.BodyHandlers.ofString()).body().contains("db_keys{db=\"db0\"} 1.0"));
            assertEquals(threads, stubbornThreads());
        }
    }

    @ReadisTest
    void theWarningAboutDatabasesNeedsNoFurtherLibrary(TestRedis redis) {
        List<String> warnings = new ArrayList<>();
        Logger logger = Logger.getLogger(TestRedis.class.getName());
        logger.setFilter(entry -> !warnings.add(entry.getMessage()));
        try {
            redis.call("SET", "a", 1);
            redis.call("MOVE", "a", 2);
            redis.call("GET", "a");
        } finally {
            logger.setFilter(null);
        }
        assertEquals(1, warnings.size());
        assertTrue(warnings.getFirst().contains("useDatabase(2)"));
    }

    @Test
    void tlsNamesTheLibraryThatItNeeds() {
        assertTrue(assertThrows(IllegalStateException.class, TestRedis.builder().tls()::start).getMessage()
                .contains("bcpkix-jdk18on"));
    }

    /// These tests run in an Egyptian locale, which has non-ASCII digits. Messages between servers must not depend on it.
    @Test
    void digitsAreThoseOfRedis() throws IOException {
        assertEquals("\u0667", NumberFormat.getIntegerInstance().format(7));
        try (TestRedis redis = TestRedis.builder().replicas(1).start()) {
            assertEquals("+OK", ask(redis, "SET a 1"));
        }
    }

    /// The threads that would prevent the JVM from exiting.
    private static Set<Thread> stubbornThreads() {
        return Thread.getAllStackTraces().keySet().stream().filter(thread -> !thread.isDaemon()).collect(Collectors.toSet());
    }

    @ParameterizedTest
    @ValueSource(strings = {"picocli.CommandLine", "org.jline.reader.LineReader", "org.slf4j.Logger",
        "org.snakeyaml.engine.v2.api.Load", "io.prometheus.metrics.model.snapshots.Labels",
        "org.bouncycastle.openssl.PEMParser", "readis.server.check.CheckCommand"})
    void noLibraryComesAlong(String name) {
        assertThrows(ClassNotFoundException.class, () -> Class.forName(name));
    }
}
