package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LossQuotationsTest {

    private final LossQuotations quotations = new LossQuotations(Page.of(Path.of("losses.md"), """
            | fault | worst loss | script |
            |---|---|---|
            | killed | nothing, apart from [bugs](#bugs) | [kill](kill.txt) |
            | a power failure | a second | [power](power.txt) |
            """));

    @Test
    void usage() {
        assertThat(misquoted("| killed | nothing, apart from [bugs](losses.md#bugs) |\n\n| another | table |")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"| killed | nothing |", "| killed | a second |", "| a power failure |"})
    void anotherWordingIsFound(String row) {
        assertThat(misquoted(row)).containsExactly("losses.md has no such row: " + row);
    }

    private List<String> misquoted(String rows) {
        return quotations.misquotedRows(Page.of(Path.of("chapter.md"), "| fault | worst loss |\n|---|---|\n" + rows));
    }
}
