package readis.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Every module's laws have the form of [LawForm], and each departure from it is found.
class LawFormTest {

    private static final String ROW = "| WIR-1 | **Bytes arrive.** The wire must be plugged in. |\n";
    private static final String ASSUMPTIONS = "\n## Assumptions\n\nThe power is on.\n\n";

    @TempDir
    private Path folder;

    @Test
    void everyModulePutsTheRuleFirst() {
        assertThat(Repository.here().lawOwners()).isNotEmpty()
                .allSatisfy(module -> assertThat(LawForm.complaints(module.readme())).isEmpty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"Bytes arrive.", "**Bytes** arrive.", "Usually, **bytes arrive.**", "**Bytes arrive. All do.**",
        "**Bytes arrive.** **All** do.", "**a b c d e f g h i j k l m n o p q.**", "**Bytes arrive.** See [why](a.md)."})
    void aStatementOfAnotherFormIsFound(String statement) throws IOException {
        assertThat(complaints(ROW.repeat(2) + "| WIR-2 | " + statement + " |\n" + ASSUMPTIONS))
                .singleElement().asString().startsWith("WIR-2 ");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 6})
    void tooFewOrTooManyCentralLawsAreFound(int count) throws IOException {
        assertThat(complaints(ROW.repeat(count) + "\n" + ROW + ASSUMPTIONS))
                .singleElement().asString().startsWith("the first table has " + count);
    }

    @Test
    void theAssumptionsComeLast() throws IOException {
        assertThat(complaints(ROW.repeat(3) + ASSUMPTIONS)).isEmpty();
        assertThat(complaints(ASSUMPTIONS + ROW.repeat(3))).hasSize(1);
        assertThat(complaints(ROW.repeat(3))).hasSize(1);
    }

    private List<String> complaints(String readme) throws IOException {
        return LawForm.complaints(Files.writeString(folder.resolve("README.md"), readme));
    }
}
