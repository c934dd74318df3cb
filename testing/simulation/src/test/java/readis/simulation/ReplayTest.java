package readis.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ReplayTest {

    @Test
    void onlyAFalseClaimFailsAndLeavesAPage() throws IOException {
        Path page = Path.of("target/replay-count.html");
        Files.deleteIfExists(page);
        Replay replay = Replay.of("count", "standalone a\na> INCR n\na> INCR n").shows("it counts", "a: 1", "*: 2");
        assertThat(page).doesNotExist();
        assertThatThrownBy(() -> replay.shows("it counts down", "a: 2", "a: 1")).hasMessageContaining("no event after");
        assertThatThrownBy(() -> replay.shows("it repeats", "a: 1", "a: 1")).hasMessageContaining("no event after");
        assertThatThrownBy(() -> replay.neverShows("it stops at one", "a: 2")).hasMessageEndingWith("see " + page);
        assertThat(page).content().contains("expected: it stops at one");
    }

    @Test
    void aViolationFails() {
        assertThatThrownBy(() -> Replay.of("diverged", "replication a b\nconfig replica-read-only no\nb> SET k 1\nwait 1s"))
                .isInstanceOf(AssertionError.class).hasMessageStartingWith("divergence");
    }
}
