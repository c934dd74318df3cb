package readis.server.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import readis.seed.Seed;
import readis.server.check.ThreadedServer.Locking;

/// The parallel stages tell apart the three ways in which a server with a thread per client may lock its keys.
@Tag("ci")
class RacesTest {

    private static final Duration GENEROUS = Duration.ofSeconds(30);

    @Test
    void withoutALockIncrementsAreLost() throws IOException {
        assertThat(check("par3", Locking.NONE)).get().asString().contains("requests in total", "is wrong");
    }

    @Test
    void aLockPerCommandKeepsIncrementsButShowsHalfATransaction() throws IOException {
        assertThat(check("par3", Locking.PER_COMMAND)).isEmpty();
        assertThat(check("par4", Locking.PER_COMMAND)).get().asString().contains("which should match `(one of) 0 ");
    }

    @Test
    void aLockPerRequestPasses() throws IOException {
        assertThat(check("par4", Locking.PER_REQUEST)).isEmpty();
    }

    @Test
    void aSmallServerIsNotTakenForRedis() throws IOException {
        try (Target target = new Target(new ThreadedServer(Locking.PER_REQUEST), GENEROUS)) {
            assertThat(RedisDetector.recognizes(target)).isFalse();
        }
    }

    private static Optional<String> check(String id, Locking locking) throws IOException {
        Program.Launcher server = (_, _) -> new ThreadedServer(locking);
        return new Checker(server, server, Seed.random().nextLong(), GENEROUS).check(new Selection().stage(id))
                .map(FailureReport::text);
    }
}
