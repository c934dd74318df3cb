package limiter;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.kit.Task;
import readis.protocol.Reply;

/// A restart replays the same commands that a replica receives: the writes of your module.
@Task(4)
class RestartTest {

    @TempDir
    private Path folder;

    @Test
    void aRestartGivesNobodyMoreAttempts() {
        try (LimiterServer server = LimiterServer.start(folder)) {
            assertThat(server.ask(2, "LIMIT login:ann 5 60")).containsExactly(4, 3);
        }
        try (LimiterServer server = LimiterServer.start(folder)) {
            assertThat(server.ask("EXISTS login:ann")).as("the key, from the log").isEqualTo(Reply.integer(1));
            assertThat(server.ask("TTL login:ann")).as("the TTL of the window").isNotEqualTo(Reply.integer(-1));
            assertThat(server.ask(2, "LIMIT login:ann 5 60")).containsExactly(2, 1);
            server.server().clock().advance(Duration.ofSeconds(61));
            assertThat(server.ask(1, "LIMIT login:ann 5 60")).as("after the window").containsExactly(4);
        }
    }
}
