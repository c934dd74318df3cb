package readis.server.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import readis.protocol.Bytes;
import readis.protocol.Request;

class DatasetTest {

    private final List<Dataset> datasets = Dataset.parse("""
            # A comment.
            [list] 4 40
            each = RPUSH k <i>
            size = LLEN k
            LINDEX k <half>
            LPUSH k new ; LPOP k

            # Another.
            [server] 1
            INFO
            """);

    @Test
    void usage() {
        assertThat(datasets).extracting(Dataset::name, Dataset::size)
                .containsExactly(tuple("list", 4), tuple("list", 40), tuple("server", 1));
        assertThat(datasets.getFirst().cases()).containsExactly("LINDEX k <half>", "LPUSH k new ; LPOP k");
        assertThat(datasets.getFirst().sizeRequests()).containsExactly(Request.of("LLEN", "k"));
    }

    @Test
    void placeholdersAreReplaced() {
        Bytes dump = Bytes.of("a \"payload");
        assertThat(datasets.getFirst().requests("ECHO \"<half> of <n>\" ; SET k <text> ; RESTORE k 0 <dump>", dump))
                .containsExactly(Request.of("ECHO", "2 of 4"), Request.of("SET", "k", "xxxx"),
                        Request.of("RESTORE", "k", "0", "a \"payload"));
    }

    @Test
    void aCommandSelectsItsCasesAtEverySize() throws IOException {
        assertThat(Dataset.select(datasets, List.of("LPop"))).extracting(Dataset::size, Dataset::cases).containsExactly(
                tuple(4, List.of("LPUSH k new ; LPOP k")), tuple(40, List.of("LPUSH k new ; LPOP k")));
    }

    @Test
    void aSectionSelectsAllItsCases() throws IOException {
        assertThat(Dataset.select(datasets, List.of("list"))).isEqualTo(datasets.subList(0, 2));
    }

    @Test
    void anUnknownNameIsRefused() {
        assertThatThrownBy(() -> Dataset.select(datasets, List.of("info", "lists")))
                .hasMessage("--wide has no case for 'lists': expected a command, or one of list, server");
    }
}
