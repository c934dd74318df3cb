package readis.server.heap;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Users size their heap by these shares, so a change to one must be deliberate.
class HeapShareTest {

    private static final long MB = 1 << 20;

    @ParameterizedTest
    @CsvSource({"ROUND_OUTPUT, 30", "RESERVE, 80", "COLLECTOR, 120", "CLIENTS, 240", "NEAR, 320", "GUARDED, 480",
        "CROWDED, 576", "LIMIT, 640", "CEILING, 720", "LONG_REFERENCES, 640"})
    void usage(HeapShare share, long megabytesOf960) {
        assertThat(share.of(960 * MB)).isEqualTo(megabytesOf960 * MB);
    }

    /// The JVM reports this size for a heap without a maximum.
    @Test
    void theLargestHeapDoesNotOverflow() {
        assertThat(HeapShare.CEILING.of(Long.MAX_VALUE)).isGreaterThan(Long.MAX_VALUE / 2);
    }
}
