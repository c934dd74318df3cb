package sample;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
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

    /// These tests run in an Egyptian locale, which has non-ASCII digits. Messages between servers must not depend on it.
    @Test
    void digitsAreThoseOfRedis() throws IOException {
        assertEquals("\u0667", "%d".formatted(7));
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
        "org.snakeyaml.engine.v2.api.Load", "readis.server.Main"})
    void noLibraryComesAlong(String name) {
        assertThrows(ClassNotFoundException.class, () -> Class.forName(name));
    }
}
