package limiter;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.kit.Task;
import readis.protocol.Reply;

@Task(1)
class CountingTest {

    @TempDir
    private Path folder;

    @Test
    void threeAttemptsAndNoFourth() {
        try (LimiterServer server = LimiterServer.start(folder)) {
            assertThat(server.ask(4, "LIMIT login:ann 3 60")).containsExactly(2, 1, 0, -1);
            assertThat(server.ask(1, "LIMIT login:bob 3 60")).containsExactly(2);
        }
    }

    @Test
    void theServerKnowsTheCommand() {
        try (LimiterServer server = LimiterServer.start(folder)) {
            assertThat(server.ask("LIMIT login:ann 3")).as("the server's reply if row() declares the syntax").isEqualTo(
                    Reply.error("ERR wrong number of arguments for 'limit' command"));
            assertThat(server.ask("LIMIT login:ann 3 60 more")).isInstanceOf(Reply.Error.class);
            assertThat(server.ask("MODULE LIST").toString()).contains("limiter");
        }
    }

    @Test
    void theCountIsInTheKey() {
        try (LimiterServer server = LimiterServer.start(folder)) {
            server.ask(2, "LIMIT login:ann 5 60");
            assertThat(server.ask("GET login:ann")).isEqualTo(Reply.bulk("2"));
            server.ask("DEL login:ann");
            assertThat(server.ask(1, "LIMIT login:ann 5 60")).as("after DEL").containsExactly(4);
        }
    }

    @Test
    void theKeyMayBeAnyBytesAndTheLimitAnyLong() {
        try (LimiterServer server = LimiterServer.start(folder)) {
            assertThat(server.ask(2, "LIMIT \"a \\xff\" 5000000000 60")).containsExactly(4_999_999_999L, 4_999_999_998L);
            assertThat(server.ask("GET \"a \\xff\"")).isEqualTo(Reply.bulk("2"));
        }
    }

    @Test
    void everyNumberHas64Bits() {
        try (LimiterServer server = LimiterServer.start(folder)) {
            assertThat(server.ask("LIMIT login:ann 9223372036854775807 2147483648")).as("a large limit and a long window")
                    .isEqualTo(Reply.integer(Long.MAX_VALUE - 1));
            server.ask("SET login:ann 5000000000 KEEPTTL");
            assertThat(server.ask(2, "LIMIT login:ann 5000000001 60")).as("after 5000000000 attempts")
                    .containsExactly(0, -1);
        }
    }

    @Test
    void aLoweredLimitRefuses() {
        try (LimiterServer server = LimiterServer.start(folder)) {
            server.ask(12, "LIMIT login:ann 20 60");
            assertThat(server.ask(1, "LIMIT login:ann 3 60")).containsExactly(-1);
        }
    }
}
