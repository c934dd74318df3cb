package limiter;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.kit.Task;
import readis.protocol.Reply;

@Task(2)
class RefusalTest {

    private static final List<String> NOT_POSITIVE_INTEGERS = List.of("many", "0", "-1", "1.5", "99999999999999999999");

    @TempDir
    private Path folder;

    /// The shop allows five attempts instead of three: two are left, however many were refused.
    @Test
    void refusedAttemptsAreNotCounted() {
        try (LimiterServer server = LimiterServer.start(folder)) {
            server.ask(9, "LIMIT login:ann 3 60");
            assertThat(server.ask(3, "LIMIT login:ann 5 60")).containsExactly(1, 0, -1);
        }
    }

    /// An attack must not fill the log.
    @Test
    void refusedAttemptsAreNoChange() {
        try (LimiterServer server = LimiterServer.start(folder)) {
            server.ask(3, "LIMIT login:ann 3 60");
            String before = server.logSize();
            assertThat(server.ask(3, "LIMIT login:ann 3 60")).containsExactly(-1, -1, -1);
            assertThat(server.ask(1, "LIMIT login:ann 2 90")).containsExactly(-1);
            assertThat(server.logSize()).as("the log after refused attempts").isEqualTo(before);
        }
    }

    @Test
    void wrongWordsAreRefused() {
        try (LimiterServer server = LimiterServer.start(folder)) {
            server.ask("LIMIT inside-a-window 3 60");
            server.ask(3, "LIMIT at-the-limit 3 60");
            for (String key : List.of("new", "inside-a-window", "at-the-limit")) {
                for (String wrong : NOT_POSITIVE_INTEGERS) {
                    assertRejected(server, "LIMIT " + key + " " + wrong + " 60");
                    assertRejected(server, "LIMIT " + key + " 3 " + wrong);
                }
            }
        }
    }

    /// In milliseconds, the first two overflow to -1000 and 384. The third overflows when the current time is added.
    @Test
    void aWindowMustFitIntoATtl() {
        try (LimiterServer server = LimiterServer.start(folder)) {
            for (String seconds : List.of("9223372036854775807", "18446744073709552", "9223372036854775")) {
                assertRejected(server, "LIMIT login:ann 3 " + seconds);
            }
        }
    }

    @Test
    void aKeyOfAnotherTypeIsLeftAlone() {
        try (LimiterServer server = LimiterServer.start(folder)) {
            server.ask("RPUSH queue x");
            assertRejected(server, "LIMIT queue 3 60");
            assertThat(server.ask("LIMIT queue 3 60").toString()).contains("WRONGTYPE");
        }
    }

    private static void assertRejected(LimiterServer server, String line) {
        String before = server.logSize();
        assertThat(server.ask(line)).as(line).isInstanceOf(Reply.Error.class);
        assertThat(server.logSize()).as("the log after %s", line).isEqualTo(before);
    }

    @Test
    void oneIsAValidLimitAndAValidWindow() {
        try (LimiterServer server = LimiterServer.start(folder)) {
            assertThat(server.ask("LIMIT login:ann 1 1")).isInstanceOf(Reply.Int.class);
        }
    }
}
