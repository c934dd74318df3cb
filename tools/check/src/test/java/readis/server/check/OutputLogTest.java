package readis.server.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import readis.seed.Seed;

class OutputLogTest {

    private static final String NOISE = "a request has arrived\n".repeat(20);

    private final Random random = new Random(Seed.random().nextLong());
    private final RecentOutput recent = new RecentOutput();
    private final OutputLog log = new OutputLog();

    @Test
    void usage() throws IOException {
        runAndPrint("\033[31mgrün\r\nunfinished");
        runAndPrint("again\n");
        assertThat(log.text())
                .isEqualTo("-- run 1 of the program --\ngrün\nunfinished\n-- run 2 of the program --\nagain\n");
    }

    @Test
    void aSilentProgramHasNoLog() throws IOException {
        assertThat(runAndPrint("")).isEmpty();
        assertThat(log.text()).isEmpty();
    }

    @Test
    void aFloodKeepsBothEndsAndTheTraceInItsMiddle() throws IOException {
        String flood = NOISE.repeat(500);
        assertThat(runAndPrint("first\n" + flood + trace(new IllegalStateException("lost")) + flood + "last"))
                .startsWith("java.lang.IllegalStateException: lost\n\tat readis").endsWith("last");
        assertThat(log.text()).containsSubsequence("first", "lines omitted", "last")
                .hasSizeBetween(2 * OutputLog.CHARACTERS_PER_END - 100, 2 * OutputLog.CHARACTERS_PER_END + 100);
    }

    @Test
    void theProgramsLineIsShownBelowAnyNumberOfTheJdks() throws IOException {
        Throwable deep = catchThrowable(() -> assertThat(Stream.of("x").map(Integer::valueOf).sorted().toList()).isEmpty());
        assertThat(runAndPrint(trace(deep) + NOISE)).containsSubsequence("NumberFormatException", "(OutputLogTest.java:")
                .doesNotContain("java.util.stream");
    }

    @Test
    void theRootCauseIsShown() throws IOException {
        Throwable outer = new IllegalStateException("outer", new IOException("middle", new ArithmeticException("root")));
        outer.addSuppressed(new IOException("suppressed"));
        assertThat(runAndPrint(trace(outer) + NOISE)).containsSubsequence("outer", "\tat", "Caused by", "root")
                .doesNotContain("middle", "suppressed");
    }

    @Test
    void aLongMessageOfManyLinesDoesNotHideItsException() throws IOException {
        assertThat(runAndPrint(trace(new IOException("x".repeat(50_000) + "$1\r\na\r\n".repeat(100))) + NOISE))
                .startsWith("java.io.IOException: xxx").contains("(OutputLogTest.java:").hasSizeLessThan(3000);
    }

    @Test
    void anExceptionMayFollowOutputWithoutALineBreak() throws IOException {
        String dots = ".".repeat(random.nextInt(2000, 3000));
        assertThat(runAndPrint(dots + trace(new IOException("first")) + "failed: " + trace(new IOException("last")) + NOISE))
                .contains("...java.io.IOException: first\n\tat", "failed: java.io.IOException: last\n\tat");
    }

    @Test
    void ofManyTracesTheFirstAndTheLastAreShown() throws IOException {
        assertThat(runAndPrint(trace(new IOException("first")) + trace(new IOException("between")).repeat(50)
                + "Resp$Malformed: last\n" + "\tat Resp.read(Resp.java:7)\n".repeat(1024)))
                .containsSubsequence("first", "Malformed: last").doesNotContain("between").hasSizeLessThan(3000);
    }

    @Test
    void anotherThreadMayPrintIntoATrace() throws IOException {
        assertThat(runAndPrint("java.lang.Error\n\tat A.a(A.java:1)\n" + NOISE + "\tat B.b(B.java:2)\n" + NOISE))
                .startsWith("java.lang.Error\n\tat A.a(A.java:1)\n\tat B.b(B.java:2)\n");
    }

    @Test
    void aTraceInTheLastLinesIsShownOnce() throws IOException {
        String printed = "java.lang.Error" + "\n\tat A.a(A.java:1)".repeat(10);
        assertThat(runAndPrint(printed)).isEqualTo(printed);
    }

    /// Writes in random pieces, as a pipe delivers them, and returns the excerpt.
    private String runAndPrint(String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        try (OutputStream output = log.nextStart(recent)) {
            int from = 0;
            while (from < bytes.length) {
                int length = Math.min(random.nextInt(1, 10), bytes.length - from);
                output.write(bytes, from, length);
                from += length;
            }
        }
        return log.excerpt(recent.text());
    }

    private static String trace(Throwable thrown) {
        StringWriter text = new StringWriter();
        thrown.printStackTrace(new PrintWriter(text));
        return text.toString();
    }
}
