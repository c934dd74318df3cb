package readis.server.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class WideResultTest {

    @Test
    void usage() {
        assertThat(WideResult.table(List.of(result("list", 100, "DUMP k", 500), result("list", 10_000, "DUMP k", 2000),
                result("list", 100_000, "DUMP k", 16_000)))).endsWith("""
                        | 16.00 | 8.00 | 1.00 | 16.00 | list | 100,000 | `DUMP k` |
                        | 2.00 |  | 1.00 | 2.00 | list | 10,000 | `DUMP k` |
                        | 0.50 |  | 1.00 | 0.50 | list | 100 | `DUMP k` |

                        3 cases: geometric mean 2.52, worst 16.00, largest growth 8.00
                        """);
    }

    @Test
    void growthComparesOnlyTheSameCaseOnTheSameData() {
        assertThat(WideResult.table(List.of(result("list", 100, "DUMP k", 4000), result("hash", 10, "DUMP k", 1000),
                result("list", 10, "LLEN k", 2000)))).endsWith("3 cases: geometric mean 2.00, worst 4.00\n");
    }

    private static WideResult result(String section, int size, String line, double readisNanos) {
        return new WideResult(new Dataset(section, size, List.of(), List.of(line)), line, 1000, readisNanos);
    }
}
