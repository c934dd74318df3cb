package limiter;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import readis.kit.Task;
import readis.protocol.Reply;

@Task(3)
class TimeTest {

    @TempDir
    private Path folder;

    @Test
    void theTimeBeginsWithTheFirstAttempt() {
        try (LimiterServer server = LimiterServer.start(folder)) {
            assertThat(server.ask(1, "LIMIT login:ann 2 60")).containsExactly(1);
            server.server().clock().advance(Duration.ofSeconds(40));
            assertThat(server.ask(2, "LIMIT login:ann 2 60")).containsExactly(0, -1);
            server.server().clock().advance(Duration.ofSeconds(21));
            assertThat(server.ask(1, "LIMIT login:ann 2 60")).containsExactly(1);
            assertThat(server.ask("TTL login:ann")).as("the second window").isEqualTo(Reply.integer(60));
        }
    }

    @Test
    void theFirstAttemptDecidesTheLength() {
        try (LimiterServer server = LimiterServer.start(folder)) {
            server.ask("LIMIT login:ann 3 3000000");
            assertThat(server.ask("TTL login:ann")).isEqualTo(Reply.integer(3_000_000));
            Reply end = server.ask("PEXPIRETIME login:ann");
            for (String later : List.of("3 9000000", "3 10", "3 3000000")) {
                server.server().clock().advance(Duration.ofMillis(400));
                server.ask("LIMIT login:ann " + later);
                assertThat(server.ask("PEXPIRETIME login:ann")).as("the end of the window, after LIMIT login:ann %s", later)
                        .isEqualTo(end);
            }
        }
    }
}
