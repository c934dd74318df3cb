package readis.persistence.aof;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import readis.kit.Task;
import readis.kit.ValueText;
import readis.protocol.Request;

/// Task 2: files that end at any offset inside a command.
@Task(value = 2, only = {"theBeginningOfACommandIsTorn", "behindAWholeCommandAsWell", "whereAWordEndsButNotItsLine",
        "aDeclaredSizeAllocatesNothing", "aTornCommandMayHaveAnyWords"})
class TornCommandsTest extends LogReaderTest {

    private static final byte[] COMMANDS = "*1\r\n$4\r\nPING\r\n*3\r\n$3\r\nSET\r\n$12\r\nhello\r\nworld\r\n$0\r\n\r\n"
            .getBytes(StandardCharsets.US_ASCII);
    private static final int FIRST = 14;

    private static LogReader reader(int length) {
        return new LogReader(new LogInput(new ByteArrayInputStream(Arrays.copyOf(COMMANDS, length)), 0));
    }

    @Test
    void behindAWholeCommandAsWell() throws IOException {
        for (int length = FIRST + 1; length < COMMANDS.length; length++) {
            LogReader reader = reader(length);
            assertThat(reader.next()).as("of %d bytes, first", length).isEqualTo(new LogItem.Command(Request.of("PING")));
            assertThat(reader.next()).as("of %d bytes, second", length).isEqualTo(new LogItem.Torn());
        }
        LogReader whole = reader(FIRST);
        whole.next();
        assertThat(whole.next()).as("where nothing begins").isEqualTo(new LogItem.End());
    }

    @Test
    void whereAWordEndsButNotItsLine() throws IOException {
        assertThat(reader(FIRST - 2).next()).as("without CR LF").isEqualTo(new LogItem.Torn());
        assertThat(reader(FIRST - 1).next()).as("without LF").isEqualTo(new LogItem.Torn());
    }

    @Test
    void aDeclaredSizeAllocatesNothing() throws IOException {
        ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        for (String start : List.of("*20000000\r\n", "*1\r\n$20000000\r\n", "*2147483647\r\n", "*1\r\n$2147483647\r\n",
                "*6000000\r\n", "*20000000\r\n" + "$1\r\na\r\n".repeat(20), "*2\r\n$1\r\na\r\n$20000000\r\nabc")) {
            // The first run also loads classes, so the second one is measured.
            assertIsTorn(start);
            long before = thread.getCurrentThreadAllocatedBytes();
            assertIsTorn(start);
            long allocated = thread.getCurrentThreadAllocatedBytes() - before;
            assertThat(allocated).as("bytes allocated for %s", start.replace("\r\n", " ")).isLessThan(20_000_000);
        }
    }

    private static void assertIsTorn(String file) throws IOException {
        LogInput input = new LogInput(new ByteArrayInputStream(file.getBytes(StandardCharsets.ISO_8859_1)), 0);
        String end = ValueText.of(file.substring(Math.max(0, file.length() - 40)));
        assertThat(new LogReader(input).next()).as("%s bytes that end in %s", file.length(), end)
                .isEqualTo(new LogItem.Torn());
    }

    @Test
    void aTornCommandMayHaveAnyWords() throws IOException {
        String many = "*12\r\n" + "$4\r\n\u00ff\0\r\n\r\n$0\r\n\r\n$4\r\n*1\r\n\r\n".repeat(4);
        for (int length = 1; length < many.length(); length++) {
            assertIsTorn(many.substring(0, length));
        }
        String large = "*1\r\n$131072\r\n" + "x".repeat(131_072) + "\r\n";
        for (int missing : List.of(1, 2, 3, 65_537, 65_538, 65_539)) {
            assertIsTorn(large.substring(0, large.length() - missing));
        }
    }
}
